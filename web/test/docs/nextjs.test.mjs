// @ts-check
// The installed package in Next.js: the element and the library in client components, and the library on the server.

import { join } from 'node:path';
import { test } from 'vitest';
import { installPackage, writeFiles } from './installed.mjs';
import { playsAStep, visit } from './reader.mjs';
import { install, shell } from './tools.mjs';

const FILES = {
  'next.config.mjs': `export default { output: 'export', serverExternalPackages: ['highwater-playground'] };`,
  'failover.js': `import { createCluster } from 'highwater-playground/engine';
    export async function failover() {
      const cluster = await createCluster();
      cluster.crash(1);
      cluster.advance(15_000);
      return 'Leader: ' + cluster.state().partitions[0].leader;
    }`,
  'app/layout.js': 'export default ({ children }) => <html lang="en"><body>{children}</body></html>;',
  'app/element/page.js': `'use client';
    import 'highwater-playground';
    export default () => <highwater-playground story="replication_factor_one" controls="minimal" />;`,
  'app/client/page.js': `'use client';
    import { useEffect, useState } from 'react';
    import { failover } from '../../failover.js';
    export default function Page() {
      const [text, setText] = useState('');
      useEffect(() => void failover().then(setText), []);
      return <p>{text}</p>;
    }`,
  'app/server/page.js': `import { failover } from '../../failover.js';
    export default async () => <p>{await failover()}</p>;`,
};

test('nextjs builds the element and the library, and both run', () => {
  const project = installPackage(install('nextjs'));
  writeFiles(project, FILES);
  shell('next build', project, 'nextjs');
  // A bundle has no recordings beside it, so the engine plays the story.
  return visit(join(project, 'out'), { tolerated: /\/stories\// }, async (page, address) => {
    await page.goto(`${address}element`);
    await playsAStep(page.locator('highwater-playground'));
    for (const path of ['client', 'server']) {
      await page.goto(address + path);
      // Kafka elects the first replica of the assignment that is alive and in sync.
      await page.getByText('Leader: 2').waitFor();
    }
  });
});
