// Texts that appear only when the element is embedded in another page.

export const embeddedWords = {
  openInFull: 'Open in full',
  gallery: 'Every story, with the code to embed it',
  cannotPlay: 'This example cannot be played',
} as const;

const publishIt = 'Check that the site publishes the story file at that address.';

export const storyFileWords = {
  httpError: (address: string, status: number) => `${address}: the server answered ${status}. ${publishIt}`,
  foundWebPage: (address: string) => `${address}: found a web page instead of a story. ${publishIt}`,
  unreachable: (address: string) =>
    `${address}: the file could not be fetched. Check the address and the connection; another origin has to allow it (CORS).`,
} as const;
