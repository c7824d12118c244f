import { build, CLI_TARGETS } from '#build/build.mjs';

export default async function setup(): Promise<void> {
  await build([...CLI_TARGETS, 'library']);
}
