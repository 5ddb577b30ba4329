// For the documents that the page carries as Markdown and shows as plain text.

/** Replaces each link with its text. */
export const withoutLinks = (markdown: string): string => markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1');
