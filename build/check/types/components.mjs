// Vue components as TypeScript, and their errors back in place: what vue-tsc does, which cannot run the native compiler.
import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';

const require = createRequire(import.meta.url);
const withSlashes = (path) => path.replaceAll('\\', '/');

/** @typedef {{ file: string, source: string, text: string, mappings: import('@vue/language-core').CodeMapping[] }} Component */

/**
 * Translates the script and template of every component below a tsconfig.json.
 * @param {string} config
 * @returns {Promise<Map<string, Component>>} by `NAME.vue.ts`, where the compiler looks for an imported `NAME.vue`
 */
export async function translateComponents(config) {
  const components = new Map();
  const names = readdirSync(dirname(config), { recursive: true }).filter((name) => name.endsWith('.vue'));
  if (names.length === 0) return components;
  const [ts, vue] = [require('typescript'), require('@vue/language-core')];
  const { options, vueOptions } = vue.createParsedCommandLine(ts, ts.sys, withSlashes(config));
  const plugin = vue.createVueLanguagePlugin(ts, options, vueOptions, String);
  for (const name of names) {
    const file = withSlashes(join(dirname(config), name));
    const source = readFileSync(file, 'utf8');
    const { code } = plugin.typescript.getServiceScript(plugin.createVirtualCode(file, 'vue', ts.ScriptSnapshot.fromString(source)));
    const text = code.snapshot.getText(0, code.snapshot.getLength());
    components.set(`${file}.ts`, { file, source, text, mappings: code.mappings });
    // Other programs wait for this thread between their steps.
    await nextTurn();
  }
  return components;
}

/**
 * Moves a diagnostic from the translation to the component.
 * @template {import('typescript-native/async').Diagnostic} D
 * @param {D} diagnostic
 * @param {Component} component
 * @returns {D[]} none if it is about the translation's own scaffolding
 */
export function inComponent(diagnostic, { file, source, mappings }) {
  const { SourceMap, shouldReportDiagnostics } = require('@vue/language-core');
  const isReported = (data) => shouldReportDiagnostics(data, 'ts', diagnostic.code);
  const [range] = new SourceMap(mappings).toSourceRange(diagnostic.pos, diagnostic.end, true, isReported);
  if (range === undefined) return [];
  const lines = source.slice(0, range[0]).split('\n');
  return [{ ...diagnostic, fileName: file, startPosition: { line: lines.length - 1, character: lines.at(-1).length } }];
}
