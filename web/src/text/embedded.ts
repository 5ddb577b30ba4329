// Errors about the story file that an embedded playground loads.

const publishHint = 'Check that the site publishes the story file at that address.';

export const storyFileWords = {
  httpError: (address: string, status: number) => `${address}: the server answered ${status}. ${publishHint}`,
  foundWebPage: (address: string) => `${address}: found a web page instead of a story. ${publishHint}`,
  unreachable: (address: string) =>
    `${address}: the file could not be fetched. Check the address and the connection; another origin has to allow it (CORS).`,
} as const;
