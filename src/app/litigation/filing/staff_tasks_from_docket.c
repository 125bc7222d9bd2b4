#include "app/litigation/filing/staff_tasks_from_docket.h"

#include "host/host.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/jurisdiction_ruling.h"
#include "store/litigation/filing_todo.h"

/* The bank's position among a suit's participants: the plaintiff comes first. */
enum { BANK_PLACE = 1 };

/* LAW 民事诉讼法#146
 * Finds the docket entry that reports the bank as absent from the last hearing, for which the court
 * may deem the suit withdrawn. */
static const struct docket_entry *find_bank_absence_from_hearing(const struct docket *d)
{
    const struct docket_entry *hearing = docket_find_last_dated_hearing(d);
    const struct docket_entry *heard =
        hearing == NULL ? NULL : hearing_find_attendance_entry(d, hearing->occurs_on, BANK_PLACE);
    return heard != NULL && heard->result == RESULT_NOT_PRESENT ? heard : NULL;
}

static const struct docket_entry *find_transfer_ruling(const struct docket *d)
{
    const struct docket_entry *ruling = jurisdiction_find_newest_ruling(d);
    return docket_entry_orders_transfer(ruling) ? ruling : NULL;
}

static bool is_case_undecided(const struct court_case_progress *c)
{
    return c->state == COURT_ACCEPTED && c->decision == NULL;
}

enum gz_err staff_tasks_update_from_docket(struct db *db, int64_t filing_id,
                                           const struct court_case_progress *before,
                                           const struct court_case_progress *now)
{
    static const struct {
        enum filing_staff_task task;
        const struct docket_entry *(*find)(const struct docket *d);
    } reasons[] = {{FILING_TASK_ABSENT, find_bank_absence_from_hearing},
                   {FILING_TASK_TRANSFER, find_transfer_ruling}};
    for (size_t i = 0; i < COUNT_OF(reasons); i++) {
        const struct docket_entry *old =
            is_case_undecided(before) ? reasons[i].find(&before->docket) : NULL;
        const struct docket_entry *own =
            is_case_undecided(now) ? reasons[i].find(&now->docket) : NULL;
        const struct filing_todo todo = {filing_id, reasons[i].task,
                                         .raised_ms = time_to_ms(clock_now())};
        if (own != NULL && (old == NULL || old->index != own->index))
            TRY(filing_todo_put(db, &todo));
        if (own != NULL || old == NULL) continue;
        const enum gz_err e = filing_todo_mark_done(db, filing_id, todo.task);
        if (e != GZ_MISSING) TRY(e);
    }
    return GZ_OK;
}
