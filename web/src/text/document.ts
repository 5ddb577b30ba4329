// The title of index.html, which a translation replaces.

export const documentTitle = 'Highwater: how Apache Kafka keeps copies of a partition';
