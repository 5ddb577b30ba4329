// `npm run bless` records what is compared later: what stories print, their grammar, the captions, the TypeScript types
// and the page's scenes and pictures. Read the difference before you commit it.

import { build } from './build.mjs';
import { requireChromium } from './run/chromium_setup.mjs';
import { must, script } from './run/command.mjs';
import { setup } from './run/setup.mjs';

await script(async () => {
  setup({ tests: true });
  await requireChromium('fonts');
  must('cargo', ['run', '--quiet', '-p', 'cli', '--', 'bless']);
  must('cargo', ['test', '--quiet', '-p', 'view', '--lib'], { BLESS: '1' });
  must('cargo', ['test', '--quiet', '-p', 'library', '--lib', 'typescript'], { BLESS: '1' });
  must('cargo', ['test', '--quiet', '-p', 'explain', '--test', 'all', '--', 'typescript', 'transcripts'], {
    BLESS: '1',
  });
  must('cargo', ['test', '--quiet', '-p', 'planner', '--test', 'planner', 'generated'], { BLESS: '1' });
  must('cargo', ['test', '--quiet', '-p', 'lab', '--test', 'conformance'], { BLESS: '1' });
  build({ quick: true });
  must(process.execPath, ['tools/checks/export_types.mjs'], { BLESS: '1' });
  must(process.execPath, ['web/test/golden/bless.mjs']);
  console.log('Recorded. `git diff` shows what changed: read it before you commit it.');
});
