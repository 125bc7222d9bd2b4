/* These files are not staged, but stored inside their transaction: pushed and batch originals (the
 * last step only, if they are large), confirmed scans, robots' collections, reports, a filing's
 * receipt and verification report, and papers from a court's case system. */
#include "app/record/pre_transaction_file_staging.h"

#include "app/record/item_disclosures.h"
#include "app/record/matter_session.h"

static size_t count_staged_files(const struct staged_files *s)
{
    return s->blob_drafts.n / sizeof(struct blob_draft *);
}

static struct blob_draft **staged_file_at(const struct staged_files *s, size_t i)
{
    return (struct blob_draft **)(void *)s->blob_drafts.p + i;
}

void staged_files_fini(struct staged_files *s)
{
    for (size_t i = 0; i < count_staged_files(s); i++) blob_draft_close(staged_file_at(s, i));
    buf_fini(&s->blob_drafts);
}

enum gz_err staged_files_add(struct staged_files *s, struct vault *v, const struct vault_key *k,
                             struct bytes content, struct blob_draft **out)
{
    DEFER(blob_draft_close) struct blob_draft *d = NULL;
    TRY(blob_draft_open(v, &d));
    TRY(blob_draft_add(d, content));
    TRY(blob_draft_end(d));
    TRY(blob_draft_stage(d, k));
    TRY(buf_add(&s->blob_drafts, (struct bytes){(const uint8_t *)&d, sizeof(struct blob_draft *)}));
    *out = d;
    d = NULL;
    return GZ_OK;
}

/* Creates the encryption keys for the record's group of records in a separate, earlier transaction.
 * An attachment is encrypted before its record is stored, so the keys must exist even if the group
 * is still empty, as for the first complaint without a loan. */
static enum gz_err create_encryption_keys_for_record(const struct bank *bank, struct db *db,
                                                     const struct intake_item *item,
                                                     struct matter_session    *m)
{
    DB_BEGIN(db);
    TRY(matter_session_find(bank, db, item, m));
    TRY(matter_session_complete(bank, db, m));
    return db_commit(db);
}

enum gz_err staged_files_add_original(struct staged_files *s, const struct bank *bank,
                                      struct db *db, const struct intake_item *item,
                                      struct intake_value *v)
{
    DEFER(matter_session_fini) struct matter_session m = {0};
    const enum vault_side                            side = kind_field_side(v->field);
    TRY(matter_session_find(bank, db, item, &m));
    if (m.keys.state[SIDE_BUSINESS] != GZ_OK || m.keys.state[SIDE_IDENTITY] != GZ_OK) return GZ_OK;
    if (!m.choice.is_stored && record_kind_belongs_to_loan(item->kind)) return GZ_OK;
    if (!m.keys.has_identity) TRY(create_encryption_keys_for_record(bank, db, item, &m));
    TRY(staged_files_add(s, bank_vault(bank, side), &m.keys.key[side], v->original, &v->sealed));
    v->original = (struct bytes){0};
    return GZ_OK;
}

enum gz_err staged_files_commit(struct staged_files *s, struct db *db)
{
    for (size_t i = 0; i < count_staged_files(s); i++) blob_draft_keep(*staged_file_at(s, i));
    return db_commit(db);
}
