import { expect, test } from '../fixtures.ts';

test('inMain returns its result and runs once, despite a garbage collection in a busy main process @long', async ({
  person: { app: synod },
}) => {
  const busy = synod.inMain(async () => {
    process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
    const collect = process.getBuiltinModule('node:vm').runInNewContext('gc') as () => void;
    await new Promise((done) => setImmediate(done));
    process.env.CALLS = '';
    process.getBuiltinModule('node:fs').writeSync(2, 'main is busy\n');
    while (process.env.CALLS === '') collect();
    collect();
  });
  await expect.poll(() => synod.output).toContain('main is busy');
  expect(await synod.inMain(() => (process.env.CALLS += 'one'))).toBe('one');
  await busy;
});
