#include "app/record/make_record.h"

enum gz_err record_make_of(const struct bank *bank, struct db *db, const struct intake_item *item,
                           const struct record_help *help, int64_t batch_id, struct time now,
                           struct intake_answer *out)
{
    DEFER(record_draft_fini)
    struct record_draft d = {.bank = bank,
                             .item = item,
                             .made = help->made,
                             .matter = help->matter,
                             .record.batch_id = batch_id};
    assert(item->defects_n == 0);
    TRY(item_disclosures_hash(item, d.made));
    if (!matter_session_is_of(d.matter, item)) {
        TRY(matter_session_keep(db, d.matter));
        TRY(matter_session_find(bank, db, item, d.matter));
    }
    TRY(record_draft_look(&d, db, now, out));
    if (out->result != INTAKE_ACCEPTED) return GZ_OK;
    TRY(record_draft_seal(&d));
    TRY(record_draft_store(&d, db, help->group));
    TRY(record_draft_check(&d, db, help->check));
    record_draft_answer(&d, out);
    return GZ_OK;
}

enum gz_err record_make_end(struct db *db, const struct record_help *help)
{
    TRY(matter_session_keep(db, help->matter));
    return record_group_end(db, help->group);
}

enum gz_err record_make(const struct bank *bank, struct db *db, const struct intake_item *item,
                        int64_t batch_id, struct time now, struct intake_answer *out)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    DEFER(matter_session_fini) struct matter_session     matter = {0};
    const struct record_help                             help = {.made = &made, .matter = &matter};
    TRY(record_make_of(bank, db, item, &help, batch_id, now, out));
    return matter_session_keep(db, &matter);
}

enum gz_err record_dry_run(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct time now, struct intake_answer *out)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    TRY(item_disclosures_hash(item, &made));
    DEFER(key_gate_leave) struct key_gate           *gate = key_gate_enter(bank->gate);
    DEFER(matter_session_fini) struct matter_session matter = {0};
    DEFER(record_draft_fini)
    struct record_draft d = {.bank = bank, .item = item, .made = &made, .matter = &matter};
    DB_BEGIN(db);
    TRY(matter_session_find(bank, db, item, &matter));
    return record_draft_look(&d, db, now, out);
}
