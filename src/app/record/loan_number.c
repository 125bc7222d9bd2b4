#include "app/record/loan_number.h"

#include <string.h>

#include "app/record/lookup_hash.h"
#include "base/folded_number.h"
#include "intake/kind_file.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"

bool record_kind_belongs_to_loan(const struct kind *kind)
{
    return kind->basis != BASIS_NONE || kind_find(kind, BYTES_LIT("contract_no")) < kind->fields_n;
}

/* Normalises the number. A number that consists only of punctuation is kept unchanged. */
static enum gz_err normalise_contract_number(struct bytes number, struct buf *out)
{
    TRY(folded_number_add(number, out));
    return out->n > 0 ? GZ_OK : buf_add(out, number);
}

/* Returns the first 64 bits of the keyed hash of a contract number. If normalising did not change
 * the number, the hash in `hashes` is reused. */
static int64_t contract_number_hash_prefix(const struct bank *bank, struct bytes text,
                                           struct bytes                            normalised,
                                           const struct contract_number_index_row *hashes)
{
    uint8_t hash[HASH_SIZE];
    if (bytes_eq(text, normalised)) return (int64_t)read_be64(hashes->normalised_hash);
    lookup_hash_loan(bank, text, hash);
    return (int64_t)read_be64(hash);
}

enum gz_err contract_number_compute_hashes(const struct bank *bank, struct bytes number,
                                           struct contract_number_index_row *out)
{
    DEFER(buf_fini) struct buf       folded = {0}, parts = {0};
    struct contract_number_index_row name = {0};
    TRY(normalise_contract_number(number, &folded));
    TRY(append_number_for_fuzzy_match(number, &parts));
    lookup_hash_loan(bank, buf_bytes(&folded), name.normalised_hash);
    name.original_hash_prefix =
        contract_number_hash_prefix(bank, number, buf_bytes(&folded), &name);
    name.similarity_hash_prefix =
        contract_number_hash_prefix(bank, buf_bytes(&parts), buf_bytes(&folded), &name);
    *out = name;
    return GZ_OK;
}

/* --- finding a loan by its source system and contract number ---------------------------------- */

static enum gz_err find_loan_in_source_system(const struct bank *bank, struct db *db,
                                              struct bytes source, struct bytes number,
                                              struct matter *out)
{
    DEFER(buf_fini) struct buf folded = {0};
    uint8_t                    reference[HASH_SIZE];
    TRY(lookup_hash_matter(bank, source, number, reference));
    const enum gz_err e = matter_get(db, reference, out);
    if (e != GZ_MISSING || loan_number_is_normalised(number)) return e;
    TRY(normalise_contract_number(number, &folded));
    TRY(lookup_hash_matter(bank, source, buf_bytes(&folded), reference));
    return matter_get(db, reference, out);
}

/* Searches the records of every source system for a loan with this number, and prefers a live loan
 * to a destroyed one. */
static enum gz_err find_loan_in_any_source_system(const struct bank *bank, struct db *db,
                                                  struct bytes number, struct matter *out)
{
    char        source[EVENT_SOURCE_MAX + 1] = "";
    enum gz_err found = GZ_MISSING, e;
    while ((e = search_next_source(db, source)) == GZ_OK) {
        e = find_loan_in_source_system(bank, db, bytes_str(source), number, out);
        if (e == GZ_MISSING) continue;
        if (e != GZ_OK || !matter_is_erased(out)) return e;
        found = GZ_OK;
    }
    return e == GZ_MISSING ? found : e;
}

enum gz_err loan_find_by_unindexed_contract_no(const struct bank *bank, struct db *db,
                                               struct bytes number, struct matter *out)
{
    struct contract_number_backfill_range feed;
    struct matter                         m;
    TRY(contract_number_backfill_get_range(db, &feed));
    if (feed.last_id == 0) return GZ_MISSING;
    TRY(find_loan_in_any_source_system(bank, db, number, &m));
    if (m.id > feed.last_id || (m.id <= feed.after_id && !matter_is_erased(&m))) return GZ_MISSING;
    *out = m;
    return GZ_OK;
}

enum gz_err loan_number_search(const struct bank *bank, struct db *db, struct bytes source,
                               struct bytes number, int64_t *loan_id)
{
    struct contract_number_index_row name;
    struct matter                    m;
    enum gz_err                      e =
        source.n > 0 ? find_loan_in_source_system(bank, db, source, number, &m) : GZ_MISSING;
    if (e != GZ_MISSING) return e == GZ_OK ? joined_matter_loan(db, m.id, loan_id) : e;
    TRY(contract_number_compute_hashes(bank, number, &name));
    e = contract_number_index_get(db, name.normalised_hash, &name);
    if (e != GZ_MISSING) return e == GZ_OK ? joined_matter_loan(db, name.matter_id, loan_id) : e;
    TRY(find_loan_in_any_source_system(bank, db, number, &m));
    return joined_matter_loan(db, m.id, loan_id);
}
