// What is photographed: the pictures of the manual, and a few that guard the style sheets. Every stored picture stays
// in the repository's history, so compare a new scene as text instead (web/test/scenes/golden.test.ts).

import { useBundledFonts } from '../browser/fonts.mjs';
import { openEmbed, openPage, shown, waitForEngine } from '../browser/site.mjs';

const sizes = { desktop: [1366, 650], tablet: [768, 1024], phone: [390, 664] };
/** By size and theme: moments of the first story, and then free play. */
const VIEWS = [
  { size: 'desktop', theme: 'light', moments: ['appended', 'committed', 'elected', 'free-play'] },
  { size: 'desktop', theme: 'dark', moments: ['committed'] },
  { size: 'tablet', theme: 'dark', moments: ['crash'] },
  { size: 'phone', theme: 'light', moments: ['elected'] },
  { size: 'phone', theme: 'dark', moments: ['free-play'] },
];

async function settled(page) {
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(300);
}

/** The manual shows these. They leave out the header, which differs between the npm package and the site. */
const IN_MANUAL = ['desktop-light-free-play', 'desktop-light-appended', 'many-partitions', 'why'];

async function screenshot(page, name) {
  if (!IN_MANUAL.includes(name)) return page.screenshot();
  const { width, height } = page.viewportSize();
  const header = await page.locator('.header').boundingBox();
  const y = Math.max(0, Math.ceil(header.y + header.height));
  return page.screenshot({ clip: { x: 0, y, width, height: height - y } });
}

async function open(site, [width, height], colorScheme, address = site.firstStory) {
  const { page } = await openPage(site, {
    viewport: { width, height },
    colorScheme,
    reducedMotion: 'reduce',
    driven: true,
    prepare: useBundledFonts,
  });
  await page.goto(address);
  await shown(page);
  await waitForEngine(page);
  return page;
}

const at = (page, place) =>
  page.locator('highwater-playground').evaluate((element, place) => element.setAttribute('at', place), place);

async function goTo(page, moment) {
  if (moment === 'free-play') {
    await page.getByRole('button', { name: 'Free play' }).click();
    await page.getByRole('button', { name: 'Send a record' }).waitFor();
  } else {
    await at(page, moment);
    await page.waitForFunction(() => document.querySelector('highwater-playground').playing === undefined);
  }
}

/** Calls `shot(name, bytes)` for one picture after the other. */
export async function takeAll(site, shot) {
  for (const { size, theme, moments } of VIEWS) {
    const page = await open(site, sizes[size], theme);
    for (const moment of moments) {
      await goTo(page, moment);
      await settled(page);
      const name = `${size}-${theme}-${moment}`;
      await shot(name, await screenshot(page, name));
    }
    await page.close();
  }
  await shot('embed-320', await embed(site));
  await shot('many-partitions', await manyPartitions(site));
  await shot('ledger', await ledger(site));
  await shot('why', await why(site));
}

async function embed(site) {
  const { page } = await openEmbed(
    site,
    '<body style="margin:0">' +
      '<highwater-playground at="appended" controls="minimal" style="height:640px"></highwater-playground>',
    { viewport: { width: 320, height: 640 }, reducedMotion: 'reduce', prepare: useBundledFonts },
  );
  await shown(page);
  await settled(page);
  const picture = await page.screenshot();
  await page.close();
  return picture;
}

async function manyPartitions(site) {
  const story = `cluster brokers=32
topic events partitions=32 replication-factor=3
produce events key=k0 value=v enable.idempotence=false
run 1s
begin
say many "Thirty-two brokers, thirty-two partitions." "Each partition has three replicas."
run 1s`;
  const { page } = await openEmbed(
    site,
    '<body style="margin:0"><highwater-playground style="height:650px"><script type="text/x-highwater">' +
      `${story}</script></highwater-playground>`,
    { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce', prepare: useBundledFonts },
  );
  await shown(page);
  await page.locator('.st-tile').first().waitFor();
  await settled(page);
  const picture = await screenshot(page, 'many-partitions');
  await page.close();
  return picture;
}

async function ledger(site) {
  const page = await open(
    site,
    sizes.desktop,
    'light',
    `${site.address}?story=acks_1_record_is_lost_when_its_leader_dies`,
  );
  await page.getByRole('button', { name: 'Inspect', exact: true }).click();
  await page.getByRole('tab', { name: 'Ledger' }).click();
  await page.getByLabel('Position in the run').press('End');
  await page.getByRole('region', { name: 'Durability ledger' }).getByRole('button', { name: 'm1' }).click();
  await page.getByText('This would have prevented it:').waitFor();
  await settled(page);
  const picture = await page.screenshot();
  await page.close();
  return picture;
}

async function why(site) {
  const page = await open(site, sizes.desktop, 'light');
  await at(page, 'one-of-two');
  await page
    .getByRole('gridcell')
    .getByRole('button', { name: /^Offset 44, / })
    .first()
    .press('Enter');
  await page.getByRole('button', { name: /^Is record .* committed\?$/ }).click();
  await page.getByRole('region', { name: /^Why is record ord-1044 \(offset 44\) / }).waitFor();
  await page.getByRole('region', { name: /^Why is record ord-1044 \(offset 44\) / }).scrollIntoViewIfNeeded();
  await settled(page);
  const picture = await screenshot(page, 'why');
  await page.close();
  return picture;
}
