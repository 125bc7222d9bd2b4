#include "app/record/matter_choice.h"

#include "app/record/annotation_target.h"
#include "app/record/check_consent.h"
#include "app/record/lookup_hash.h"
#include "intake/item_value.h"
#include "intake/masked_text.h"
#include "litigation/loan_chain.h"
#include "store/evidence/identity.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"

struct bytes matter_choice_number(const struct intake_item *item)
{
    const struct intake_value *v = item_value(item, "contract_no");
    return v == NULL ? (struct bytes){0} : v->json;
}

/* Appends the incoming record's contract number or, if it has none, the sender's own reference for
 * the loan. */
static enum gz_err append_contract_number(const struct intake_item *item, struct buf *out)
{
    const struct bytes json = matter_choice_number(item);
    return json.n > 0 ? plain_text_add(json, out) : buf_add(out, item->matter);
}

static enum gz_err find_loan_by_contract_number(const struct bank *bank, struct db *db,
                                                const struct intake_item *item,
                                                struct matter_choice *c, struct matter *out)
{
    DEFER(buf_fini) struct buf       number = {0};
    struct contract_number_index_row known;
    TRY(append_contract_number(item, &number));
    TRY(contract_number_compute_hashes(bank, buf_bytes(&number), &c->name));
    c->has_name = true;
    const enum gz_err e = contract_number_index_get(db, c->name.normalised_hash, &known);
    if (e == GZ_MISSING)
        return loan_find_by_unindexed_contract_no(bank, db, buf_bytes(&number), out);
    TRY(e);
    c->doubts.is_other_typing = known.original_hash_prefix != c->name.original_hash_prefix;
    return matter_get_id(db, known.matter_id, out);
}

/* Warns of a possible typo if an incoming record's loan has no recorded contract, and another loan
 * has a similar contract number. loan_id is 0 if the record starts a new loan. */
static enum gz_err warn_of_similar_contract_number(const struct bank *bank, struct db *db,
                                                   const struct intake_item *item, int64_t loan_id,
                                                   struct matter_choice *c)
{
    DEFER(buf_fini) struct buf number = {0};
    int64_t                    id;
    enum gz_err                e = loan_id == 0 ? GZ_MISSING : search_contract(db, loan_id, &id);
    if (e != GZ_MISSING) return e;
    if (!c->has_name) {
        TRY(append_contract_number(item, &number));
        TRY(contract_number_compute_hashes(bank, buf_bytes(&number), &c->name));
    }
    e = contract_number_index_find_similar(db, &c->name, &id);
    c->doubts.is_alike = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- choosing where to store a record if its loan has several groups of records --------------- */

static enum gz_err find_record_by_event_number(struct db *db, struct bytes source,
                                               struct bytes number, int64_t *id)
{
    enum event_answer known;
    if (number.n == 0) return GZ_MISSING;
    TRY(event_find(db, &(struct event){.source = source, .number = number}, &known, id));
    return known == EVENT_IS_NEW ? GZ_MISSING : GZ_OK;
}

/* Finds the stored record that an incoming record duplicates, corrects or annotates. The search
 * also allows for an event number that has lost its leading zeros. GZ_MISSING: there is none. */
static enum gz_err find_record_referenced_by_incoming_item(struct db                *db,
                                                           const struct intake_item *item,
                                                           int64_t                  *id)
{
    const struct event own = {.source = item->source, .number = item->event_number};
    char               with_zeros[EVENT_NUMBER_MAX + 1];
    enum gz_err        e = find_record_by_event_number(db, item->source, item->event_number, id);
    if (e == GZ_MISSING) e = find_record_by_event_number(db, item->source, item->corrects, id);
    if (e == GZ_MISSING) e = annotation_target_find(db, item, id);
    if (e != GZ_MISSING) return e;
    TRY(event_find_zeros(db, &own, 0, with_zeros));
    return find_record_by_event_number(db, item->source, bytes_str(with_zeros), id);
}

/* A loan's records may be split into several groups, each with its own encryption keys. This
 * chooses the group for an incoming record:
 * - A duplicate, correction or annotation joins the record that it refers to, whose keys it needs.
 * - A record about a consent joins the earlier consents from the same system.
 * - Any other record joins the loan's main group. */
static enum gz_err choose_where_in_loan_to_store_record(struct db                *db,
                                                        const struct intake_item *item,
                                                        int64_t loan_id, struct matter *found)
{
    struct record     related;
    int64_t           id = 0, its_loan = 0;
    const enum gz_err e = find_record_referenced_by_incoming_item(db, item, &id);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK) {
        TRY(record_get_head(db, id, &related));
        TRY(joined_matter_loan(db, related.matter_id, &its_loan));
        if (its_loan == loan_id) return matter_get_id(db, related.matter_id, found);
    }
    return consent_concerns(item) ? GZ_OK : matter_get_id(db, loan_id, found);
}

/* Finds the loan that an incoming record names by internal ID instead of contract number. Only
 * records that this program creates itself may do that (loan.tally and operation.step). */
static enum gz_err find_loan_by_internal_id(struct db *db, const struct intake_item *item,
                                            struct matter *out)
{
    int64_t id;
    if (!item->is_typed || (!bytes_eq(item->kind->name, BYTES_LIT("operation.step")) &&
                            !bytes_eq(item->kind->name, BYTES_LIT(LOAN_TALLY_KIND))))
        return GZ_MISSING;
    TRY(search_matter(db, item->matter, &id));
    return matter_get_id(db, id, out);
}

enum gz_err matter_choose(const struct bank *bank, struct db *db, const struct intake_item *item,
                          struct matter_choice *out, struct matter *matter)
{
    const bool         is_of_loan = record_kind_belongs_to_loan(item->kind);
    struct joined_loan loan = {0};
    *out = (struct matter_choice){0};
    TRY(lookup_hash_matter(bank, item->source, item->matter, out->reference));
    enum gz_err e = find_loan_by_internal_id(db, item, matter);
    if (e == GZ_MISSING) e = matter_get(db, out->reference, matter);
    if (e == GZ_MISSING && is_of_loan)
        e = find_loan_by_contract_number(bank, db, item, out, matter);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    out->is_stored = e == GZ_OK;
    if (out->is_stored) TRY(joined_matter_get(db, matter->id, &loan));
    out->is_parted = loan.joined_size > 0;
    if (out->is_parted) TRY(choose_where_in_loan_to_store_record(db, item, loan.id, matter));
    return is_of_loan ? warn_of_similar_contract_number(bank, db, item, loan.id, out) : GZ_OK;
}

/* The first round tries every way to the loan at once, and the second reads what hangs on its ID.
 */
enum gz_err matter_choice_rehearse(const struct bank *bank, struct db *db,
                                   const struct intake_item *item)
{
    struct matter_choice c = {0};
    struct matter        m = {0};
    int64_t              id;
    TRY(lookup_hash_matter(bank, item->source, item->matter, c.reference));
    enum gz_err e = matter_get(db, c.reference, &m);
    if (e != GZ_OK && record_kind_belongs_to_loan(item->kind)) {
        e = find_loan_by_contract_number(bank, db, item, &c, &m);
        (void)!contract_number_backfill_get_range(db, &(struct contract_number_backfill_range){0});
        (void)!contract_number_index_find_similar(db, &c.name, &id);
        if (contract_number_index_get(db, c.name.normalised_hash, &c.name) == GZ_OK)
            m.id = c.name.matter_id;
    }
    if (m.id == 0) return e;
    (void)!joined_matter_loan(db, m.id, &id);
    (void)!search_contract(db, m.id, &id);
    return identity_rehearse_key(db, m.id);
}
