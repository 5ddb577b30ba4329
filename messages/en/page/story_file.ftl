### Errors about the story file that an embedded playground loads.

httpError = { $address }: the server answered { $status }. Check that the site publishes the story file at that address.
foundWebPage = { $address }: found a web page instead of a story. Check that the site publishes the story file at that
    address.
unreachable = { $address }: the file could not be fetched. Check the address and the connection; another origin has to
    allow it (CORS).
