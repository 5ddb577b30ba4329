// The story editor by keyboard, and with files. editors.test.ts has what it does with a text.

import assert from 'node:assert/strict';
import { headline, laptop, openTool, slider, withDetails } from '../browser/controls.mjs';
import { of } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const tab = (page) => page.locator('.story-text');
const button = (page, name) => tab(page).getByRole('button', { name, exact: true });
const text = (page) => tab(page).getByRole('textbox', { name: 'Story text' });
const state = (page, words) => tab(page).getByRole('status').getByText(words).waitFor();

test('by keyboard alone the text is changed, its mistake found and mended, and run', async () => {
  await withDetails(site, laptop, async (page) => {
    await page.getByRole('tab', { name: 'Change' }).press('ArrowUp');
    await text(page).focus();
    assert.deepEqual(await text(page).evaluate(({ selectionStart, scrollTop }) => [selectionStart, scrollTop]), [0, 0]);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(
      '# Mine.\ncluster brokers=3\ntopic t assignment=1,2,3\nbegin\ncrash b9\nproduce t k1 acks=1\nrun 20ms\n',
    );
    await state(page, '1 error');
    const selected = () => text(page).evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd));
    await page.keyboard.press('Control+Enter');
    assert.equal(await selected(), 'b9');
    await page.keyboard.press(process.platform === 'darwin' ? 'Meta+ArrowUp' : 'Control+Home');
    await button(page, 'line 5, column 7').press('Enter');
    assert.equal(await selected(), 'b9');
    assert.deepEqual(await tab(page).locator('.is-error').allTextContents(), ['b9']);
    await page.keyboard.type('b');
    assert.deepEqual(await tab(page).locator('.editor-proposals li').allTextContents(), ['b1', 'b2', 'b3']);
    await page.keyboard.press('Control+Space');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    assert.match(await text(page).inputValue(), /\ncrash b2 \n/);
    await state(page, /No syntax errors/);
    await page.keyboard.press('Control+Enter');
    await state(page, 'This story is now on the stage.');
    assert.match(await of(page, 'text'), /^# Mine\.\ncluster brokers=3\ntopic t assignment=1,2,3\nbegin\ncrash b2 \n/);
    await slider(page).press('Control+z');
    await page.locator('.past').getByText('2 runs').waitFor();
  });
});

// web/test/playground/story_input.test.ts has the other encodings.
test('a chosen file is the same run unless it is in Windows-1252, and a dropped one is read too', async () => {
  await withDetails(site, laptop, async (page) => {
    await openTool(page, 'Story text');
    const story =
      'cluster brokers=3\ntopic orders replication-factor=3\nbegin\nsay one "Größe zählt." "Watch the leader."\n' +
      'produce orders k1 value="grüße aus köln"\nrun 2s\n';
    const digestAtTheEnd = async () => {
      await button(page, 'Run it').click();
      await state(page, 'This story is now on the stage.');
      await headline(page, /^Größe zählt\.$/).waitFor();
      await slider(page).press('End');
      return of(page, 'digest');
    };
    const choose = (buffer) =>
      tab(page).locator('input[type=file]').setInputFiles({ name: 'mine.story', mimeType: 'text/plain', buffer });
    await choose(Buffer.from(story, 'latin1'));
    await state(page, 'mine.story: line 4, column 12:');
    await choose(Buffer.from(story.replaceAll('\n', '\r\n').replace(/"(.*?)"/g, '“$1”')));
    await state(page, 'mine.story is loaded,');
    const fromFile = await digestAtTheEnd();
    await text(page).fill(story);
    assert.equal(await digestAtTheEnd(), fromFile);

    const dropped = await page.evaluateHandle(() => {
      const transfer = new DataTransfer();
      transfer.items.add(
        new File([`cluster brokers=2\n${`# ${'much'.repeat(250)}\n`.repeat(1100)}`], 'dropped.story', {
          type: 'text/plain',
        }),
      );
      return transfer;
    });
    await tab(page).locator('.editor').dispatchEvent('drop', { dataTransfer: dropped });
    await tab(page)
      .locator('.editor-errors')
      .getByText(/the story is too long: 1103318 bytes/)
      .waitFor();
  });
});
