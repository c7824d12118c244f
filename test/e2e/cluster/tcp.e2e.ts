import { expect, test } from '../fixtures.ts';

test('over TCP, packets wait at a cut and are resent after the heal @slow', async ({ person }) => {
  const { app, page } = person;
  const expectCounts = async (counts: RegExp): Promise<void> => {
    await page.getByRole('button', { name: 'Legend' }).click();
    await expect(page.getByText(/^TCP: /)).toHaveText(counts);
    await page.getByRole('button', { name: 'Legend' }).click();
  };
  await person.begin({ seed: 1, nodes: 3, transport: 'tcp' });
  await person.dragOffIsland(1);
  await person.propose(1, 'red');
  await app.advance(5);
  await expectCounts(/[1-9]\d* resent, [1-9]\d* waiting/);
  await person.dragOntoIsland(1, 2);
  await page
    .getByRole('button', { name: /^Why\?/ })
    .first()
    .click();
  await expect(page.getByText(/waits? for (a )?TCP resend/).first()).toBeVisible();
  await app.advance(2.2);
  await person.show('Diagram');
  await expect(page.getByRole('grid', { name: /^What happened/ })).toBeVisible();
  await app.leavePanel();
  await app.advance(20);
  await expectCounts(/ 0 waiting/);
  expect(await app.chosen()).toMatchObject([{ value: 'red' }]);

  await person.choose(2, 'Cut power');
  await person.expectUp(2, false);
  await person.expectLogged('n2 lost power');
});
