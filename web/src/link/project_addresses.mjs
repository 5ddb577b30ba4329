// The project's addresses, which all come from the field `repository` of package.json. The build, the site and the
// Share dialog use them. project_addresses.d.mts has the types.

const REPOSITORY = /^(?:git\+)?(?:https:\/\/|ssh:\/\/git@|git@)([a-z\d.-]+)[/:]([\w.-]+(?:\/[\w.-]+)+)$/i;
/** npm's short form for GitHub. An owner's name has no dot. */
const SHORT_FORM = /^(?:github:)?(?=[\w-]+\/[\w.-]+$)/i;

export function addressesOf({ name, version, repository: setting }) {
  const typed = ((typeof setting === 'string' ? setting : setting?.url) ?? '').trim().replace(/^["'“‘]|["'”’]$/g, '');
  if (typed === '') return null;
  const full = typed.replace(SHORT_FORM, 'https://github.com/').replace(/^(?=github\.com\/)/i, 'https://');
  const [, typedHost = '', path = ''] = REPOSITORY.exec(full.replace(/(\.git)?\/*$/, '')) ?? [];
  const host = typedHost.toLowerCase().replace(/^www\./, '');
  const [owner, project, ...more] = path.split('/');
  if (host === '' || (host === 'github.com' && more.length > 0))
    throw new Error(`The repository is "${typed}"; expected an address such as https://github.com/OWNER/NAME.`);
  const repository = `https://${host}/${path}`;
  const git = `git+${repository}.git`;
  // The workflows run on GitHub. Where another host keeps its sites and releases is not known.
  if (host !== 'github.com') return { repository, git, site: null, issues: null, releases: null, packedFile: null };
  // GitHub Pages serves the repository OWNER.github.io at the top of that host, and any other below its name.
  const pagesHost = `${owner.toLowerCase()}.github.io`;
  return {
    repository,
    git,
    site: `https://${pagesHost}/${project.toLowerCase() === pagesHost ? '' : `${project}/`}`,
    issues: `${repository}/issues`,
    releases: `${repository}/releases`,
    packedFile: `${repository}/releases/download/v${version}/${name}-${version}.tgz`,
  };
}

export function installCommand(manifest) {
  const install = `npm install ./${manifest.name}-${manifest.version}.tgz`;
  const address = addressesOf(manifest)?.packedFile;
  // npm 12 rejects a package's URL by default, both here and in every later `npm ci`.
  return address ? `curl -fLO ${address} && ${install}` : install;
}
