import { writeRun } from '#view/exports/write-run.ts';

type Arguments = Parameters<typeof writeRun>;

export async function exported(
  source: Partial<Arguments[0]> & Pick<Arguments[0], 'run' | 'end' | 'tree'>,
  request: Partial<Arguments[1]> & Pick<Arguments[1], 'format'>,
) {
  const result = { text: '', warnings: [] as string[] };
  await writeRun(
    { title: '', digest: null, marks: [], ...source },
    {
      stretch: { from: 0, until: Infinity },
      advice: 'Export less.',
      put: (text) => void (result.text += text),
      warn: (warning) => result.warnings.push(warning),
      ...request,
    },
  );
  return result;
}
