// Logs in to a console in Chromium, and opens the list of clusters. It fails if a page has an error.
//
//   PASSWORD=... node console-login.mjs URL EMAIL
import { createRequire } from 'node:module';

const { chromium } = createRequire('/opt/usher-tests/playwright/')('playwright-core');
const [url, email] = process.argv.slice(2);

const browser = await chromium.launch({ executablePath: '/usr/bin/chromium-headless-shell' });
try {
  // The browser does not know the private CA of a check. curl verifies those certificates.
  const page = await browser.newPage({ baseURL: url, ignoreHTTPSErrors: true });
  page.setDefaultTimeout(120_000);
  /** @type {string[]} */
  const problems = [];
  page.on('pageerror', (/** @type {Error} */ error) => problems.push(error.message));

  const response = await page.goto('/');
  if (response.status() !== 200) throw new Error(`${url}: status ${response.status()} (expected: 200)`);
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill(process.env.PASSWORD);
  await page.getByRole('button', { name: 'Log in' }).click();
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Clusters' }).click();
  await page.getByRole('heading', { level: 1, name: /cluster/i }).waitFor();

  if (problems.length > 0) throw new Error(`errors of the pages: ${problems.join('; ')} (expected: none)`);
} finally {
  await browser.close();
}
