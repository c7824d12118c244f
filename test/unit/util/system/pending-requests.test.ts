import { expect, test, vi } from 'vitest';
import { PendingRequests } from '#util/system/pending-requests.ts';

test('replies and progress reach their own request, in any order', async () => {
  const requests = new PendingRequests();
  const [send, progress] = [vi.fn<(value: number) => void>(), vi.fn<(value: number) => void>()];
  const replies = Promise.allSettled([requests.ask(send, progress), requests.ask(send)]);
  const [first, second] = send.mock.calls.flat();
  requests.reject(second, new Error('refused'));
  requests.progress(first, 0.5);
  requests.resolve(first, 'done');
  expect(await replies).toMatchObject([{ value: 'done' }, { reason: { message: 'refused' } }]);
  requests.progress(first, 1);
  expect(progress.mock.calls).toEqual([[0.5]]);
});

test('closing rejects pending and later requests with the first reason', async () => {
  const requests = new PendingRequests();
  const send = vi.fn<(value: number) => void>();
  const pending = requests.ask(send);
  requests.close(new Error('out of memory'));
  requests.close(new Error('closed'));
  await expect(pending).rejects.toThrow('out of memory');
  await expect(requests.ask(send)).rejects.toThrow('out of memory');
  expect(send).toHaveBeenCalledOnce();
});
