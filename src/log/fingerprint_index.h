/* Where a fingerprint stands in a chain, without looking at every entry. The file `fingerprints`
 * holds one sorted run for each FINGERPRINT_RUN entries: 6 bytes of the fingerprint and its place
 * in the run (2). A search halves its way through each run and reads the entries behind the last
 * one: of ten million entries about 600 runs, a few milliseconds. Everything is derived: without
 * the file it is made anew. */
#pragma once
#include "log/chain_files.h"

enum { FINGERPRINT_RUN = 16 * 1024, FINGERPRINTS_FOUND_MAX = 64 };

struct fingerprint_index;
/* folder: of the file. chain: the caller's, for as long. */
enum gz_err fingerprint_index_open(const char *folder, const struct chain_files *chain,
                                   struct fingerprint_index **out);
void        fingerprint_index_close(struct fingerprint_index **x); /* for DEFER */
/* Add the runs that have become full since. One thread at a time, while others search. */
enum gz_err fingerprint_index_extend(struct fingerprint_index *x);
/* The indexes of all committed entries with this fingerprint, ascending, at most
 * FINGERPRINTS_FOUND_MAX. */
enum gz_err fingerprint_index_find(const struct fingerprint_index *x,
                                   const struct hash              *fingerprint,
                                   uint64_t found[FINGERPRINTS_FOUND_MAX], size_t *n);
/* The same for all fingerprints that begin with these bytes, which are at least eight. */
enum gz_err fingerprint_index_find_prefix(const struct fingerprint_index *x, struct bytes prefix,
                                          uint64_t found[FINGERPRINTS_FOUND_MAX], size_t *n);
