/** Finds imports of files and names that do not exist, without running any module. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { ResolverFactory } from 'rolldown/experimental';
import { parseSync, Visitor, type ESTree, type ParseResult } from 'rolldown/utils';

interface Use {
  readonly specifier: string;
  readonly name?: string | undefined;
  readonly start: number;
}

const TYPEDEF = /@typedef \{[^@]*?\} (\w+)/g;
const LOADERS = /^(?:require|vi\.(?:mock|doMock|unmock|doUnmock|importActual|importMock))$/;
/** A syntax tree costs far more than the parser's list of imports, so only these files get one. */
const NEEDS_TREE = /\b(?:import|require)\s*\(|\bimport (?:type )?\* as|\bvi\.(?:\w*[mM]ock|importActual)\b/;

/**
 * Returns a line for each broken import. Names are checked in the repository's ES modules; of a package, a component or
 * a CommonJS file, only that it exists.
 */
export function brokenImports(root: string, files: readonly string[]): string[] {
  // These files exist only after a build.
  const built = join(root, 'out/');
  const resolver = new ResolverFactory({ conditionNames: ['node', 'import', 'require', 'types'], symlinks: false });
  const resolve = (from: string, specifier: string) => resolver.sync(dirname(from), specifier.split('?')[0]!).path;
  const exported = new Map<string, ReturnType<typeof exportsOf>>();

  function mayExport(path: string | undefined, name: string, seen: readonly string[] = []): boolean {
    if (path === undefined || seen.includes(path)) return false;
    if (!/\.(?:m?ts|mjs)$/.test(path) || path.includes('node_modules')) return true;
    if (!exported.has(path)) exported.set(path, exportsOf(path, parseSync(path, readFileSync(path, 'utf8'))));
    const { names, stars } = exported.get(path)!;
    const passesOn = (star: string) => isBuiltin(star) || mayExport(resolve(path, star), name, [...seen, path]);
    return names.has(name) || (name !== 'default' && stars.some(passesOn));
  }

  return files.flatMap((file) => {
    const path = join(root, file);
    const text = readFileSync(path, 'utf8');
    const parsed = parseSync(path, text);
    if (parsed.errors.length > 0) return `${file}: ${parsed.errors[0]!.message}`;
    exported.set(path, exportsOf(path, parsed));
    const uses = [...staticUses(parsed), ...(NEEDS_TREE.test(text) ? usesInCode(parsed, text) : [])];
    const targets = new Map<string, string | undefined>();
    return uses.flatMap(({ specifier, name, start }) => {
      if (isBuiltin(specifier) || join(path, '..', specifier).startsWith(built)) return [];
      const place = () => `${file}:${text.slice(0, start).split('\n').length}: ${specifier}`;
      if (!targets.has(specifier)) {
        targets.set(specifier, resolve(path, specifier));
        if (targets.get(specifier) === undefined) return `${place()} does not exist`;
      }
      const target = targets.get(specifier);
      if (target === undefined || name === undefined || specifier.includes('?')) return [];
      return mayExport(target, name) ? [] : `${place()} does not export ${name}`;
    });
  });
}

function nameOf({ kind, name }: { kind: string; name: string | null }): string | undefined {
  return kind === 'Default' ? 'default' : (name ?? undefined);
}

function exportsOf(path: string, parsed: ParseResult) {
  const entries = parsed.module.staticExports.flatMap((statement) => statement.entries);
  const comments = path.endsWith('.mjs') ? parsed.comments : [];
  const types = comments.flatMap(({ value }) => [...value.matchAll(TYPEDEF)].map(([, name]) => name));
  return {
    names: new Set([...entries.map(({ exportName }) => nameOf(exportName)), ...types]),
    stars: entries
      .filter(({ importName }) => importName.kind === 'AllButDefault')
      .map((one) => one.moduleRequest!.value),
  };
}

function staticUses({ module }: ParseResult): Use[] {
  const imported = module.staticImports.flatMap(({ moduleRequest: { value: specifier }, entries, start }) => [
    { specifier, start },
    ...entries.map(({ importName }) => ({ specifier, name: nameOf(importName), start })),
  ]);
  const passedOn = module.staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ moduleRequest: from, importName, start }) => {
      // The parser also lists an import that is exported later.
      if (from === null || module.staticImports.some((one) => one.moduleRequest.start === from.start)) return [];
      return { specifier: from.value, name: nameOf(importName), start };
    });
  return [...imported, ...passedOn];
}

/** Returns the modules that expressions load, and the names that are taken from them or from a namespace. */
function usesInCode({ program }: ParseResult, text: string): Use[] {
  const uses: Use[] = [];
  const namespaces = new Map<string, string>();
  const literal = (node?: ESTree.Node): string | undefined => {
    if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]!.value.raw;
    return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
  };
  const loadedBy = (node: ESTree.Node): string | undefined => {
    if (node.type === 'ImportExpression') return literal(node.source);
    const isLoader = node.type === 'CallExpression' && LOADERS.test(text.slice(node.callee.start, node.callee.end));
    return isLoader ? literal(node.arguments[0]) : undefined;
  };
  const moduleOf = (node: ESTree.Node | null): string | undefined => {
    if (node?.type === 'ParenthesizedExpression' || node?.type === 'TSAsExpression') return moduleOf(node.expression);
    if (node?.type === 'AwaitExpression') return loadedBy(node.argument);
    return node?.type === 'Identifier' ? namespaces.get(node.name) : undefined;
  };
  const use = (specifier: string | undefined, node: ESTree.Node): void => {
    if (specifier !== undefined)
      uses.push({ specifier, name: node.type === 'Identifier' ? node.name : undefined, start: node.start });
  };
  const bind = (specifier: string | undefined, pattern?: ESTree.Node): void => {
    if (pattern?.type === 'ObjectPattern') {
      for (const one of pattern.properties) if (one.type === 'Property' && !one.computed) use(specifier, one.key);
    } else if (pattern?.type === 'Identifier') {
      if (specifier === undefined) namespaces.delete(pattern.name);
      else namespaces.set(pattern.name, specifier);
    }
  };
  new Visitor({
    ImportDeclaration: ({ source, specifiers }) =>
      bind(source.value, specifiers.find(({ type }) => type === 'ImportNamespaceSpecifier')?.local),
    ImportExpression: (node) => use(loadedBy(node), node),
    TSImportType: (node) => use(node.source.value, node.qualifier ?? node),
    CallExpression(node) {
      use(loadedBy(node), node);
      const [{ callee }, [callback]] = [node, node.arguments];
      if (callee.type !== 'MemberExpression' || callback?.type !== 'ArrowFunctionExpression') return;
      if (text.endsWith('.then', callee.end)) bind(loadedBy(callee.object), callback.params[0]);
    },
    VariableDeclarator: ({ id, init }) => bind(moduleOf(init), id),
    MemberExpression: ({ object, property, computed }) => use(computed ? undefined : moduleOf(object), property),
  }).visit(program);
  return uses;
}
