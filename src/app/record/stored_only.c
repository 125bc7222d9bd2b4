#include "app/record/stored_only.h"

#include "app/record/running_contract.h"
#include "store/people/data_request_row.h"

enum gz_err loan_is_stored_only(const struct bank *bank, struct db *db, int64_t loan_id,
                                const uint8_t *person, int64_t at_ms, bool *out)
{
    DEFER(personal_data_request_rows_fini) struct personal_data_request_rows rows = {0};
    DEFER(matter_keys_fini) struct matter_keys                               keys = {0};
    struct matter                                                            matter;
    bool is_answered = false, runs = false;
    *out = false;
    TRY(personal_data_requests_read(db, REQUESTS_BY_LOAN, loan_id, &rows));
    POOL_EACH(row, rows)
        is_answered |= row->type == DATA_REQUEST_ERASE && row->answered_s <= at_ms / 1000 &&
                       (person == NULL || memcmp(row->person_hash, person, PERSON_HASH_SIZE) == 0);
    if (!is_answered) return GZ_OK;
    TRY(matter_get_id(db, loan_id, &matter));
    TRY(matter_keys_get(bank, db, &matter, &keys));
    TRY(contract_runs(db, loan_id, &keys, at_ms, &runs));
    *out = !runs;
    return GZ_OK;
}
