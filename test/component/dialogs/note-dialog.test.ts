import { afterEach, expect, it, vi } from 'vitest';
import NoteDialog from '#renderer/dialogs/NoteDialog.vue';
import { useNotes } from '#renderer/stores/notes.ts';
import { clear, one, scene, settled, show } from '../support/mounting.ts';

afterEach(clear);

it('a note at a fractional past time is saved, and its dialog stays open until the save succeeds', async () => {
  const { run, timeline, bridge } = await scene({ us: 5_000_000 });
  timeline.seek(20);
  await settled();
  const { at } = run.past;
  run.showPast({ ...run.past, at: at + 0.4 });
  const notes = useNotes();
  notes.write();
  const onClose = vi.fn<() => void>();
  show(NoteDialog, { notes: useNotes(), onClose });
  await settled();
  Object.assign(one('textarea'), { value: 'Look here' }).dispatchEvent(new Event('input'));

  vi.spyOn(bridge, 'request').mockResolvedValueOnce({ ok: false, error: 'the disk is full' });
  for (const closed of [0, 1]) {
    one('form').dispatchEvent(new Event('submit'));
    await settled();
    expect(onClose).toHaveBeenCalledTimes(closed);
  }
  expect(notes.list).toEqual([{ at, seq: 20, text: 'Look here' }]);
});
