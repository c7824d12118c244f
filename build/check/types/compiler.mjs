// The native TypeScript compiler, through its API: its command cannot skip the files that another program checks.
import { join } from 'node:path';
import { API, formatDiagnostics } from 'typescript-native/async';
import { createFileSystemLayer } from 'typescript-native/fs';
import { inComponent, translateComponents } from './components.mjs';

/**
 * Checks programs side by side.
 * @param {string} root
 * @param {{ folder: string, trusts: string[] }[]} programs the folder of each tsconfig.json, and the folders of the
 *   programs whose files it takes types from without checking them
 * @returns {Promise<string[][]>} for each program, its errors as `tsc` words them
 */
export async function typeErrors(root, programs) {
  const api = new API({ cwd: root });
  const configOf = (folder) => join(root, folder, 'tsconfig.json');
  try {
    return await Promise.all(programs.map(({ folder, trusts }) => errorsOf(api, configOf(folder), trusts.map(configOf))));
  } finally {
    await api.close();
  }
}

async function errorsOf(api, config, trustedConfigs) {
  const trusted = await Promise.all(trustedConfigs.map((other) => api.parseConfigFile(other)));
  const skipped = new Set(trusted.flatMap(({ fileNames }) => fileNames));
  const components = await translateComponents(config);
  const fileSystem = createFileSystemLayer([...components].map(([file, { text }]) => [file, text]));
  const snapshot = await api.createSnapshot({ openProjects: [config], fileSystem });
  const { program } = snapshot.getConfiguredProject(config);
  const files = (await program.getSourceFileNames()).filter((file) => !skipped.has(file));
  const diagnostics = [
    ...await program.getConfigFileParsingDiagnostics(),
    ...await program.getProgramDiagnostics(),
    ...await program.getSyntacticDiagnostics(files),
    ...await program.getSemanticDiagnostics(files),
    ...await program.getGlobalDiagnostics(),
  ];
  return diagnostics
    .flatMap((diagnostic) => (components.has(diagnostic.fileName) ? inComponent(diagnostic, components.get(diagnostic.fileName)) : diagnostic))
    .map((diagnostic) => formatDiagnostics([diagnostic], api).trimEnd());
}
