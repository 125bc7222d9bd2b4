#include "app/litigation/filing/lacking_loan.h"

#include <string.h>

#include "app/litigation/filing/sheet_days.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "litigation/memory_pool.h"
#include "store/evidence/audit.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/litigation/case_import_row.h"

/* Some banks date each row by its last booking. */
enum { FILE_SPAN_DAYS = 7 };

/* A loan of which only some notes are missing counts as one that the file has. */
static bool is_missing_from_file(const struct sheet_presence *p, int32_t day)
{
    return p->is_listed && p->newest_day < day && p->last_day < day;
}

/* A loan that the file itself brings was not listed. One that it shows as paid or cured was. */
static bool is_carried_into_file(const struct sheet_presence *p, int32_t day)
{
    return p->first_day < day && day <= p->last_day;
}

static bool is_full_file(struct sheet_presences peers, int32_t day, int32_t earlier_full_day)
{
    size_t carried_n = 0, missing_n = 0;
    POOL_EACH(p, peers) {
        carried_n += is_carried_into_file(p, day);
        missing_n += is_missing_from_file(p, day) && !is_missing_from_file(p, earlier_full_day);
    }
    return carried_n > 0 && carried_n >= missing_n;
}

/* Returns the earliest day after `day` on which a loan was last in a sheet, or 0. */
static int32_t next_file_day(struct sheet_presences peers, int32_t day)
{
    int32_t next = 0;
    POOL_EACH(p, peers)
        if (p->last_day > day && (next == 0 || p->last_day < next)) next = p->last_day;
    return next;
}

static int32_t last_full_file_day(struct sheet_presences peers)
{
    int32_t full = 0;
    for (int32_t day = next_file_day(peers, 0); day != 0; day = next_file_day(peers, day))
        if (is_full_file(peers, day, full)) full = day;
    return full;
}

static bool are_peers(const struct sheet_presence *a, const struct sheet_presence *b)
{
    return a->is_case == b->is_case && strcmp(a->lent_by.sub_branch, b->lent_by.sub_branch) == 0 &&
           strcmp(a->lent_by.lender, b->lent_by.lender) == 0;
}

bool lacking_loan_take_peers(struct sheet_presences *rest, struct sheet_presences *peers)
{
    if (rest->n == 0) return false;
    *peers = (struct sheet_presences){rest->all, 1};
    while (peers->n < rest->n && are_peers(rest->all, &rest->all[peers->n])) peers->n++;
    *rest = (struct sheet_presences){rest->all + peers->n, rest->n - peers->n};
    return true;
}

void lacking_loan_find_files(struct sheet_presences rows)
{
    for (struct sheet_presences peers; lacking_loan_take_peers(&rows, &peers);) {
        const int32_t day = last_full_file_day(peers);
        POOL_EACH(p, peers) p->file_day = day;
    }
}

static bool is_answered(const struct sheet_presence *p)
{
    return p->answered_day == p->newest_day;
}

bool lacking_loan_is_before_file(const struct sheet_presence *p, int32_t day)
{
    return day < p->file_day - FILE_SPAN_DAYS;
}

bool lacking_loan_needs_check(const struct sheet_presence *p)
{
    return p->is_listed && lacking_loan_is_before_file(p, p->newest_day) && !is_answered(p);
}

/* Gives {0} if no sheet has had the suit's loan. */
static enum gz_err read_row_of_suit(struct db *db, const struct suit *s, struct sheet_presence *out)
{
    int64_t loan_id;
    *out = (struct sheet_presence){0};
    TRY(joined_matter_loan(db, s->matter_id, &loan_id));
    const enum gz_err e = sheet_presence_get(db, loan_id, out);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err lacking_loan_find_unwritten_sheet(struct db *db, const struct suit *s,
                                              int64_t *import_id)
{
    struct sheet_presence own;
    *import_id = 0;
    TRY(read_row_of_suit(db, s, &own));
    if (!own.is_listed) return GZ_OK;
    const enum gz_err e = case_import_row_find_running_for(db, own.lent_by.sub_branch, import_id);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Only the records tell whether the sheet has brought every note of the loan. */
static enum gz_err derive_unscreened_row(const struct litigation_context *l,
                                         struct sheet_presence           *p)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *h = NULL;
    *p = (struct sheet_presence){p->loan_id, .is_listed = true, .answered_day = p->answered_day};
    TRY(loan_history_read_records(l, p->loan_id, &f));
    TRY(loan_history_build_from_records(l, &f, date_in_beijing(clock_now()), &h));
    sheet_days_read(&f, p);
    return sheet_days_complete(l, h, p);
}

enum gz_err lacking_loan_of_suit(const struct litigation_context *l, const struct suit *s,
                                 struct sheet_presence *out)
{
    DEFER(buf_fini) struct buf peers = {0};
    struct sheet_presence      own;
    *out = (struct sheet_presence){0};
    TRY(read_row_of_suit(l->db, s, &own));
    if (own.is_listed && own.is_unscreened) TRY(derive_unscreened_row(l, &own));
    if (!own.is_listed || is_answered(&own)) return GZ_OK;
    TRY(sheet_presence_list_peers(l->db, &own, &peers));
    own.file_day = last_full_file_day(sheet_presences_in(&peers));
    if (lacking_loan_needs_check(&own)) *out = own;
    return GZ_OK;
}

enum gz_err lacking_loan_confirm_owed(const struct litigation_context *l, const struct account *by,
                                      const struct suit *s, struct buf *why)
{
    struct sheet_presence lacking;
    struct matter         m;
    struct db            *db = l->db;
    TRY(lacking_loan_of_suit(l, s, &lacking));
    if (lacking.loan_id == 0) return refuse(why, GZ_CONFLICT, "本项已无需核实：请刷新页面");
    DB_BEGIN(db);
    TRY(sheet_presence_answer(db, &lacking));
    TRY(matter_get_id(db, lacking.loan_id, &m));
    TRY(audit_add(db, &(struct audit){.at_ms = time_to_ms(clock_now()),
                                      .action = BYTES_LIT(LACKING_LOAN_ANSWERED),
                                      .matter = bytes_str(m.handle),
                                      .who = bytes_str(by->name),
                                      .detail = bytes_str(s->reference)}));
    return db_commit(db);
}
