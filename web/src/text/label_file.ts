// Turns a Fluent file of messages/en/page into an object of labels, which follow the current language. `npm run labels`
// writes one typed module for each file into `labels`. docs/translations.md shows how each form of message is read.

import englishFormat from '../../../messages/en/format.ftl?raw';
import type { Arg } from '../engine/explain';
import { createCatalog } from './formatter';
import { type Language, language } from './language';

/** The value of a variable. A list prints as "1, 2, 3", and null selects the variant `[none]`. */
export type Value = null | boolean | number | string | readonly (number | string)[];

/** `withVariables` are the ids of the messages that become functions. */
export function labelFile<Labels extends object>(name: string, english: string, withVariables: string[]): Labels {
  const open = (format: string, source: string, locale?: string) => {
    return { catalog: createCatalog([format, source], locale), labels: new Map<string, unknown>() };
  };
  // Only a language whose source has arrived is remembered. Until then the labels are English.
  const translations = new WeakMap<Language, ReturnType<typeof open>>();
  let inEnglish: ReturnType<typeof open> | undefined;
  function inCurrentLanguage() {
    const source = language?.labels[name];
    if (language === null || source === undefined) {
      inEnglish ??= open(englishFormat, english);
      return inEnglish;
    }
    const translation = translations.get(language) ?? open(language.format, source, language.tag);
    translations.set(language, translation);
    return translation;
  }
  return new Proxy({} as Labels, {
    get(_, id: string) {
      const { catalog, labels } = inCurrentLanguage();
      if (!labels.has(id) && catalog.has(id)) {
        const format = (args = {}) => formatLabel(catalog.partsOf(id, args as Record<string, Arg>));
        labels.set(id, withVariables.includes(id) ? format : format());
      }
      return labels.get(id);
    },
  });
}

/** A text; its wordings from the longest to the shortest; or a group of texts. */
function formatLabel({ value, attributes }: { value: string | null; attributes: Record<string, string> }) {
  if (value === null) return attributes;
  const shorterWordings = Object.values(attributes);
  return shorterWordings.length === 0 ? value : [value, ...shorterWordings];
}

/** A group's text for a name that may have none. In its id, a hyphen stands for the name's dots and spaces. */
export function labelFor(group: object, name: string): string | undefined {
  const label = Reflect.get(group, name.replace(/\W+/g, '-'));
  return typeof label === 'string' ? label : undefined;
}
