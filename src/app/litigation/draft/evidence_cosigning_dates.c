#include "app/litigation/draft/evidence_cosigning_dates.h"

#include <stdlib.h>

#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/loan_paper.h"
#include "app/verify/report_fixing.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "document/imported_record.h"
#include "litigation/loan/loan_record_fields.h"
#include "witness/log_cosigning_time.h"

/* Returns the date of the record's event and the date on which the courts cosigned the record. A
 * correction has its own cosigning date, but the event date of the record that it corrects. */
static struct fixing event_and_cosigning_dates(const struct bank *bank, const struct loan_facts *f,
                                               const struct voucher_record *r)
{
    const bool is_correction = bytes_eq(r->kind, BYTES_LIT("evidence.correction"));
    const struct voucher_record *event = is_correction ? voucher_corrected_record(&f->rows, r) : r;
    struct fixing          days = {.is_closing_balance =
                                       event != NULL && fixing_kind_is_closing_balance(event->kind),
                                   .is_imported = voucher_is_imported(r)};
    struct kept_checkpoint kept;
    if (log_service_checkpoint_covering(bank->log, r->index, NULL, &kept) == GZ_OK) {
        days.fixed = date_in_beijing((struct time){(int64_t)kept.quorum_time, 0});
        days.is_self_signed = log_checkpoint_is_self_signed(bank->log, kept.size);
    }
    if (loan_parse_beijing_date(voucher_recorded(event, BYTES_LIT("occurred_at")),
                                &days.happened) != GZ_OK)
        days.happened = (struct date){0};
    return days;
}

enum gz_err evidence_event_and_cosigning_dates(const struct bank *bank, const struct loan_facts *f,
                                               const struct voucher_record *r, struct fixing *out)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    TRY(cited_records_find(f, r, &cited));
    *out = event_and_cosigning_dates(bank, f, r);
    if (!is_record_kind_suit_exhibit(r->kind) ||
        bytes_eq(voucher_recorded(r, BYTES_LIT("records_n")), BYTES_LIT("0")))
        return GZ_OK;
    DEFER(free_pointer_at) struct fixing *records = calloc(cited.n + 1, sizeof *records);
    if (records == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < cited.n; i++)
        records[i] = event_and_cosigning_dates(bank, f, cited.rows[i]);
    const struct exhibit_basis basis = {loan_paper_is_binding(r) ? EXHIBIT_BOUND : EXHIBIT_PRINTED,
                                        cited.is_complete, records, cited.n};
    *out = fixing_of_exhibit(out, &basis);
    return GZ_OK;
}
