// What the modules in `labels` are made with. `npm run labels` compiles each from a Fluent file of messages/en/page.

import { language, oncePerLanguage } from './language';

/** The value of a variable. A list prints as "1, 2, 3", and null selects the variant `[none]`. */
export type Value = null | boolean | number | string | readonly (number | string)[];

/** The labels of a file, which follow the current language. They are English until a translation of it has arrived. */
export function labelFile<Labels extends object>(name: string, english: Labels): Readonly<Labels> {
  return new Proxy(english, { get: (_, id) => Reflect.get(language?.labels[name] ?? english, id) });
}

const pluralRules = oncePerLanguage(() => new Intl.PluralRules(language?.tag ?? 'en'));

/** Whether a value selects the variant of this name. A number selects its plural category, such as `one`. */
export function selects(value: Value, name: string): boolean {
  const isPlural = typeof value === 'number' && name !== 'none';
  return (isPlural ? pluralRules().select(value) : String(value ?? 'none')) === name;
}

/** A group's text for a name that may have none. In its id, a hyphen stands for the name's dots and spaces. */
export function labelFor(group: object, name: string): string | undefined {
  const label = Reflect.get(group, name.replace(/\W+/g, '-'));
  return typeof label === 'string' ? label : undefined;
}
