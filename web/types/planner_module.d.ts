
export class Planner {
    free(): void;
    [Symbol.dispose](): void;
    answer(question: string): string;
    columns(question: string, filter: string, limit: number): string;
    constructor(text: string, choices: string);
    overview(): string;
}

export function isPlainStory(text: string): boolean;

export function plan(request: string, text: string, is_readable: boolean): string;

export function storable(text: string): string | undefined;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbindgen_externrefs: WebAssembly.Table;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
