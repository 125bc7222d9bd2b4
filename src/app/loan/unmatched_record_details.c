#include "app/loan/unmatched_record_details.h"

#include "app/loan/find_unmatched_loan_records.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/loan_number.h"
#include "app/record/read_record_field.h"
#include "base/wiped_buf.h"

void unmatched_record_details_fini(struct unmatched_record_details *n)
{
    wiped_buf_fini(&n->contract_no);
    wiped_buf_fini(&n->note_no);
    wiped_buf_fini(&n->suggested_number);
}

static enum gz_err read_contract_no(const struct bank *bank, struct db *db, int64_t record_id,
                                    struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    return record_read_field_value(bank, db, record_id, "contract_no", out);
}

static enum gz_err suggest_similar_contract_no(const struct bank *bank, struct db *db,
                                               const struct permission_request *who,
                                               struct unmatched_record_details *n)
{
    struct contract_number_index_row name;
    int64_t                          loan_id = 0, contract = 0;
    TRY(contract_number_compute_hashes(bank, buf_bytes(&n->contract_no), &name));
    enum gz_err e = contract_number_index_find_similar(db, &name, &loan_id);
    if (e == GZ_OK) e = loan_check_user_access(bank, db, who, loan_id);
    if (e == GZ_OK) e = search_contract(db, loan_id, &contract);
    if (e == GZ_OK) e = read_contract_no(bank, db, contract, &n->suggested_number);
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err read_loan_note_no_and_likely_match(const struct bank *bank, struct db *db,
                                                      const struct unmatched_loan_record *s,
                                                      struct unmatched_record_details    *n)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const struct voucher_record             *likely = NULL;
    struct matter                            head;
    TRY(matter_get_id(db, s->loan_id, &head));
    TRY(loan_facts_read_up_to_record(bank, db, bytes_str(head.handle), UINT64_MAX, &f));
    for (size_t i = 0; i < f.rows.records_n; i++)
        if (bytes_eq(f.rows.records[i].id, bytes_str(s->uuid)))
            TRY(buf_add(&n->note_no, loan_field_value(&f, &f.rows.records[i], "note_no")));
    const enum gz_err e = find_drawdown_by_loan_note_no(&f, buf_bytes(&n->note_no), &likely);
    if (e == GZ_OK) return GZ_MISSING; /* A matching drawdown has arrived meanwhile. */
    return e == GZ_MISSING ? buf_add(&n->suggested_number, loan_field_value(&f, likely, "note_no"))
                           : e;
}

enum gz_err unmatched_record_details_read(const struct bank *bank, struct db *db,
                                          const struct permission_request    *who,
                                          const struct unmatched_loan_record *s,
                                          struct unmatched_record_details    *out)
{
    TRY(loan_check_user_access(bank, db, who, s->loan_id));
    enum gz_err e = read_contract_no(bank, db, s->record_id, &out->contract_no);
    if (e == GZ_OK)
        e = s->reason == UNMATCHED_LOAN_NOTE ? read_loan_note_no_and_likely_match(bank, db, s, out)
                                             : suggest_similar_contract_no(bank, db, who, out);
    return e == GZ_ERASED || e == GZ_CORRUPT || e == GZ_LIMIT ? GZ_MISSING : e;
}
