// A .deb of the unpacked application, by dpkg-deb alone: program in /opt/Synod, `synod` on the PATH, a menu entry.
import { chmodSync, cpSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUN_FILES } from './electron-builder.mjs';
import { NOTICES } from './notices.mjs';
import { distDir, root } from './setup/paths.mjs';
import { runQuietly, tail } from './setup/run.mjs';
import { SetupError } from './setup/steps.mjs';
import { LIBRARIES } from './setup/system.mjs';

const ARCHITECTURES = { x64: 'amd64', arm64: 'arm64', arm: 'armhf' };
// The later name first: where there is one, apt may take a stand-in for the earlier one, without the functions that
// Electron needs.
const DEPENDS = LIBRARIES.map(({ name, later }) => (later ? `${later} | ${name}` : name));
// Lets the desktop know which program opens a run.
const RECOMMENDS = ['desktop-file-utils'];

/**
 * @param {string} release folder of the unpacked application
 * @param {string} version
 * @returns {Promise<string>} the .deb's path
 * @throws {SetupError} when dpkg-deb fails
 */
export async function makeDeb(release, version) {
  const architecture = ARCHITECTURES[process.arch];
  const tree = join(distDir, 'deb');
  const program = join(tree, 'opt', 'Synod');
  mkdirSync(program, { recursive: true });
  cpSync(release, program, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
  // Chromium's helper does its work as root when the kernel lets ordinary users make no namespaces.
  chmodSync(join(program, 'chrome-sandbox'), 0o4755);
  place(tree, 'usr/share/applications/synod.desktop', desktopEntry());
  place(tree, 'usr/share/mime/packages/synod.xml', mimeType());
  place(tree, 'usr/share/doc/synod/copyright', copyright());
  place(tree, 'usr/share/icons/hicolor/512x512/apps/synod.png', readFileSync(join(root, 'build', 'icons', 'icon.png')));
  place(tree, 'usr/share/icons/hicolor/scalable/apps/synod.svg', readFileSync(join(root, 'build', 'icons', 'icon.svg')));
  place(tree, 'usr/bin/synod', launcher());
  chmodSync(join(tree, 'usr', 'bin', 'synod'), 0o755);
  place(tree, 'DEBIAN/control', control(version, architecture, installedKibibytes(tree)));

  const file = join(distDir, `synod_${version}_${architecture}.deb`);
  // The fastest level of the compression that every dpkg can read.
  const args = ['--root-owner-group', '-Zxz', '-z0', '--build', tree, file];
  const { code, output } = await runQuietly('dpkg-deb', args);
  rmSync(tree, { recursive: true });
  if (code !== 0) throw new SetupError('package', `dpkg-deb failed:\n${tail(output)}`, 'npm run dist');
  return file;
}

/**
 * Unpacks a .deb in dist/ for a test, which must not replace the Synod that its user has installed.
 * @param {string} deb
 * @param {(program: string) => Promise<void>} use gets the executable, which is removed afterwards
 * @throws {SetupError} when dpkg-deb fails
 */
export async function withUnpackedDeb(deb, use) {
  const tree = join(distDir, 'installed');
  try {
    const { code, output } = await runQuietly('dpkg-deb', ['--extract', deb, tree]);
    if (code !== 0) throw new SetupError('package', `dpkg-deb failed:\n${tail(output)}`, 'npm run dist');
    await use(join(tree, 'opt', 'Synod', 'synod'));
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
}

function place(tree, name, content) {
  const path = join(tree, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, content);
}

function control(version, architecture, kibibytes) {
  const { description, author } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return [
    'Package: synod',
    `Version: ${version}`,
    `Architecture: ${architecture}`,
    `Maintainer: ${author} <synod@localhost>`,
    `Installed-Size: ${kibibytes}`,
    `Depends: ${DEPENDS.join(', ')}`,
    `Recommends: ${RECOMMENDS.join(', ')}`,
    'Section: education',
    'Priority: optional',
    `Description: ${description}`,
    ' Every node is a thread with a disk of its own; a router between them loses, delays and cuts messages,',
    ' and every ballot and chosen value is seen as it happens.',
    '',
  ].join('\n');
}

/**
 * The command `synod`. Electron refuses root before any script of ours runs, unless it is told to do without its sandbox.
 * Commands open no page that a sandbox would guard, and people run them in containers, as root. What Chromium misses
 * there, such as a system bus, is no news to them.
 */
function launcher() {
  const commands = JSON.parse(readFileSync(join(root, 'src', 'session', 'launch', 'command-names.json'), 'utf8'));
  return [
    '#!/bin/sh',
    'for word in "$@"; do',
    '  case $word in',
    `    --help | -h | --version | ${commands.join(' | ')}) exec /opt/Synod/synod --no-sandbox --log-level=3 "$@" ;;`,
    '    -*) ;;',
    '    *) break ;;',
    '  esac',
    'done',
    'exec /opt/Synod/synod "$@"',
    '',
  ].join('\n');
}

function copyright() {
  const others = [NOTICES, 'LICENSE.electron.txt', 'LICENSES.chromium.html'].map((name) => `/opt/Synod/${name}`);
  return `${readFileSync(join(root, 'LICENSE'), 'utf8')}\nLicences of what Synod contains: ${others.join(', ')}\n`;
}

function desktopEntry() {
  return [
    '[Desktop Entry]',
    'Type=Application',
    'Name=Synod',
    'Comment=A real consensus cluster you can take apart with the mouse',
    'Exec=/opt/Synod/synod -- %f',
    'Icon=synod',
    'Terminal=false',
    'Categories=Education;Science;',
    `MimeType=${RUN_FILES.mimeType};`,
    '',
  ].join('\n');
}

// The desktop's own triggers take both files in when the package is installed: no script of ours runs as root.
function mimeType() {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">',
    `  <mime-type type="${RUN_FILES.mimeType}">`,
    `    <comment>${RUN_FILES.name}</comment>`,
    '    <sub-class-of type="application/json"/>',
    '    <icon name="synod"/>',
    `    <glob pattern="*.${RUN_FILES.ext}"/>`,
    '  </mime-type>',
    '</mime-info>',
    '',
  ].join('\n');
}

function installedKibibytes(tree) {
  let bytes = 0;
  for (const entry of readdirSync(tree, { recursive: true, withFileTypes: true })) {
    if (entry.isFile()) bytes += statSync(join(entry.parentPath, entry.name)).size;
  }
  return Math.ceil(bytes / 1024);
}
