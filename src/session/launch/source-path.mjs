// @ts-check
// Plain JavaScript without imports, because `npm start` reads it before anything is installed or built.

/** Released manuals name stories by these paths. The files may have moved since, and packages do not have them. */
const SOURCE_PATH =
  /(?:^|\/)src\/(?:scenario\/(?:library|comparisons|experiments)|protocols\/\w+\/(?:stories|lessons|challenges)|(?:experiments\/)?(?:atlas\/stories|sweep\/experiments))\/([\w-]+)\.yaml$/;

/**
 * The name of the story that a path into Synod's source stands for.
 * @param {string} path
 */
export function nameInSourcePath(path) {
  return SOURCE_PATH.exec(path.replaceAll('\\', '/'))?.[1];
}
