export interface Manifest {
  name: string;
  version: string;
  repository?: string | { url?: string };
}

/** Those that may be null are known only on GitHub. */
export interface Addresses {
  repository: string;
  /** The repository as npm names it. */
  git: string;
  site: string | null;
  issues: string | null;
  releases: string | null;
  /** This version's npm package, among the files of its release. */
  packedFile: string | null;
}

/** Null while the repository is not set. Throws if the setting is not a repository's address. */
export function addressesOf(manifest: Manifest): Addresses | null;

/** Installs the package from its file, after downloading that if the address of this version's release is known. */
export function installCommand(manifest: Manifest): string;
