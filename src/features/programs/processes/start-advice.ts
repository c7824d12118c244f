/** Says what to type when a command that may work in the user's shell does not start in a node's folder. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isCode, wrapperFiles } from './wrapper-files.ts';

const WINDOWS = process.platform === 'win32';
/** What interpreters and programs print about a file that they lack. */
const NOT_FOUND =
  /no such file|not ?found|ENOENT|(?:can ?not|can't|could ?not|unable to) (?:find|open|load|locate|access)/i;

/** Tools that look for their project in the current folder, and may take longer to build it than `init` allows. */
const buildTools: readonly (readonly [tool: RegExp, remedy: string])[] = [
  [
    /^go run\b(?:.*? (\.\S*|\S+\.go(?: \S+\.go)*)(.*))?.*/,
    `go build -o server${WINDOWS ? '.exe' : ''} $1, and then use --program "./server$2"`,
  ],
  [/^cargo run\b.*/, 'cargo build --release, and then use --program target/release/NAME'],
  [/^dotnet run\b.*/, 'dotnet build -o out, and then use --program "dotnet out/NAME.dll"'],
  [/^(\S*mvnw?) .*/, '$1 package, and then use --program "java -jar target/NAME.jar"'],
  [/^(\S*gradlew?) .*/, '$1 installDist, and then use --program build/install/NAME/bin/NAME'],
  [/^lein run\b.*/, 'lein uberjar, and then use --program "java -jar target/NAME-standalone.jar"'],
];

/**
 * @param isMissing whether the command itself was not found
 * @returns a line to append to the program's `error`, or an empty string
 */
export function startAdvice(command: string, cwd: string, error: string, isMissing = false): string {
  const tool = buildTools.find(([pattern]) => pattern.test(command));
  if (tool !== undefined) return `\nBuild the program first: ${command.replace(...tool)}`;
  if (!isMissing && !NOT_FOUND.test(error)) return '';
  const script = /^\S+ (?:-\S+ )*([\w./-]+\.(?:py|[cm]?js|rb|sh|jar))(?: |$)/.exec(command)?.[1];
  if (script !== undefined && !existsSync(resolve(cwd, script)))
    return `\nThere is no ${script} in ${cwd}. Correct its path, or keep the scenario beside the program.`;
  const [project, own] = ['PROGRAM', 'NODE'].map((name) => (WINDOWS ? `%SYNOD_${name}_DIR%` : `$SYNOD_${name}_DIR`));
  const mentioned = error.match(/[\w-]+(?:\.\w+)+/g)?.filter((name) => !command.includes(name)) ?? [];
  const file = [...wrapperFiles(command, cwd), ...mentioned].find(
    (path) => existsSync(join(cwd, path)) && (WINDOWS || !isCode(join(cwd, path))),
  );
  if (file === undefined && isMissing) return '';
  return [
    `\nEach node starts in an empty folder of its own, not in ${cwd}.`,
    `In a script or program, write "${project}/${file ?? 'FILE'}" for ${file ?? 'a file of your project'}.`,
    `Or start the command with: cd "${project}" && … and keep each node's files in "${own}".`,
  ].join('\n');
}
