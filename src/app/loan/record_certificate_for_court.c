#include "app/loan/record_certificate_for_court.h"

#include <string.h>

#include "app/loan/court_visible_fields.h"
#include "app/record/correction_target.h"
#include "app/record/issue_certificate.h"
#include "litigation/loan_chain.h"
#include "store/evidence/correction.h"

enum gz_err record_affects_claim(struct db *db, const struct record *r, bool *out)
{
    struct record target = *r;
    /* The loop ends, because each correction names an earlier record. */
    while (strcmp(target.kind, CORRECTION_KIND) == 0) {
        int64_t           id;
        const enum gz_err e = correction_get(db, target.id, &id);
        if (e == GZ_MISSING) break;
        TRY(e);
        TRY(record_get_head(db, id, &target));
    }
    *out = record_kind_affects_claim(bytes_str(target.kind));
    return GZ_OK;
}

/* Chooses the fields that a correction's certificate discloses. The new value is disclosed only if
 * the court may see the field that the value replaces. */
static enum gz_err choose_correction_fields_to_disclose(const struct bank *bank, struct db *db,
                                                        int64_t id, struct certificate_choice *out)
{
    DEFER(key_gate_leave) struct key_gate                 *gate = key_gate_enter(bank->gate);
    DEFER(correction_target_fini) struct correction_target t = {0};
    TRY(correction_target_of(bank, db, id, &t));
    const struct bytes field = t.field == NULL ? buf_bytes(&t.called) : t.field->name;
    const bool         is_seen = court_may_see_record_field(bytes_str(t.record.kind), field);
    out->names = bytes_str(is_seen ? "corrects,field,value" : "corrects,field");
    return GZ_OK;
}

enum gz_err record_certificate_for_court_append(const struct bank *bank, struct db *db,
                                                const struct record *r, struct buf *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    struct certificate_choice choice = {.all = strcmp(r->kind, LOAN_TALLY_KIND) == 0};
    const char               *why;
    bool                      is_counted;
    TRY(record_affects_claim(db, r, &is_counted));
    /* If some of the record's fields cannot be decrypted, no certificate is issued. Otherwise the
     * court would keep one in which those fields look deliberately withheld. */
    choice.needs_both_vaults = is_counted;
    if (record_kind_affects_claim(bytes_str(r->kind))) choice.shows = court_may_see_record_field;
    else if (is_counted) TRY(choose_correction_fields_to_disclose(bank, db, r->id, &choice));
    TRY(issue_certificate(bank, db, bytes_str(r->uuid), &choice, &issued, &why));
    return buf_add(out, buf_bytes(&issued.gzcert));
}
