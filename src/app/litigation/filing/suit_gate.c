#include "app/litigation/filing/suit_gate.h"

#include <stdio.h>

#include "app/error_advice_texts.h"
#include "app/litigation/deadline/loan_work_during_business_suspension.h"
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/filing/draft_conflicts.h"
#include "app/litigation/filing/lacking_loan.h"
#include "app/litigation/filing/requested_changes_to_draft.h"
#include "app/litigation/suit/suit_versions.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/hand_in_table.h"

enum { MARK_BYTES = 8 };

static const struct {
    enum filing_staff_task task;
    const char            *code, *title;
} holds[] = {
#define SUIT_HOLD_ROW(constant, task, title) {FILING_TASK_##task, #constant, title},
    SUIT_HOLDS(SUIT_HOLD_ROW)
#undef SUIT_HOLD_ROW
        {FILING_TASK_NONE, "", ""}};

const char *suit_hold_title(enum suit_hold hold)
{
    return holds[hold].title;
}

enum filing_staff_task suit_hold_task(enum suit_hold hold)
{
    return holds[hold].task;
}

void suit_gate_fini(struct suit_gate *g)
{
    screening_results_fini(&g->findings);
    suit_changes_fini(&g->changes);
    for (size_t i = 0; i < COUNT_OF(g->reasons); i++) {
        wiped_buf_fini(&g->reasons[i]);
        wiped_buf_fini(&g->facts[i]);
    }
}

/* --- the rules -------------------------------------------------------------------------------- */

static bool is_hold_of_sheet(enum suit_hold hold)
{
    return hold == SUIT_HOLD_IMPORTING || hold == SUIT_HOLD_LACKING;
}

static bool hold_closes_way(enum suit_hold hold, enum suit_way way)
{
    /* A hand-in has happened already. It only waits for an answer that staff can give at once. */
    if (way == SUIT_WAY_HAND_IN) return is_hold_of_sheet(hold);
    /* These say nothing against the papers, and an approval lets nothing out. */
    if (way == SUIT_WAY_APPROVAL) return !is_hold_of_sheet(hold) && hold != SUIT_HOLD_STOPPED;
    return true;
}

/* A court that has the suit sets the days for what follows, so only faulty papers are held. */
static bool has_court_received(const struct suit_filings *filings)
{
    const struct filing *first = &filings->first_instance->row;
    return first->context.state == FILING_FILED || first->receipt.n > 0 || first->status.n > 0;
}

static bool may_court_have_version(const struct suit_filings *filings, const struct suit *version)
{
    POOL_EACH(f, *filings)
        if (filing_is_suit_or_supplement(&f->row) && !filing_is_unsent(&f->row) &&
            (hash_eq(f->row.approved, version->content_hash) ||
             hand_in_version_is_unknown(&f->row)))
            return true;
    return false;
}

static bool awaits_first_filing(const struct suit *s, const struct suit_filings *filings)
{
    const bool is_draft =
        s->state == SUIT_DRAFTED || s->state == SUIT_APPROVED || s->state == SUIT_RETURNED;
    return is_draft && !has_court_received(filings) && !may_court_have_version(filings, s);
}

static enum suit_hold hold_of_finding(const struct screening_result *f)
{
    if (f->level != SCREENING_STOP) return SUIT_HOLD_NONE;
    if (screening_code_is_of_time_limit(f->id)) return SUIT_HOLD_EXPIRED;
    return screening_finding_definition_of(f->id)->source == SCREENING_FROM_CONFLICT
               ? SUIT_HOLD_CONFLICT
               : SUIT_HOLD_NONE;
}

enum suit_hold suit_gate_hold(const struct suit_gate *g, enum suit_way way)
{
    enum suit_hold hold = 0;
    if (way == SUIT_WAY_DOWNLOAD && g->is_version_at_court) return SUIT_HOLD_NONE;
    while (hold < SUIT_HOLD_NONE && (g->reasons[hold].n == 0 || !hold_closes_way(hold, way)))
        hold++;
    return hold;
}

/* --- what the audit log remembers ------------------------------------------------------------- */

/* An entry's detail begins with its mark: the suit's reference and, for a release, a digest of the
 * version and of the hold. */
struct audit_mark {
    const char *action;
    char        text[FILING_REFERENCE_MAX + 2 * MARK_BYTES + 2];
    bool        is_found;
};

static enum gz_err mark_version(const struct suit *s, const char *code, const struct buf *about,
                                struct audit_mark *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             digest[2 * MARK_BYTES + 1];
    TRY(buf_add(&text, BYTES_OF(s->content_hash.b)));
    TRY(buf_add_str(&text, code));
    TRY(buf_add(&text, buf_bytes(about)));
    const struct hash h = hash_of(SUITE_GM, buf_bytes(&text));
    text_to_hex((struct bytes){h.b, MARK_BYTES}, digest);
    *out = (struct audit_mark){.action = SUIT_RELEASED_ACTION};
    (void)snprintf(out->text, sizeof out->text, "%s %s", s->reference, digest);
    return GZ_OK;
}

/* The mark takes the hold's code and facts, so a new wording of its reason ends no release. */
static enum gz_err mark_release(const struct suit *s, const struct suit_gate *g,
                                enum suit_hold hold, struct audit_mark *out)
{
    return mark_version(s, holds[hold].code, &g->facts[hold], out);
}

static enum gz_err match_mark(void *ctx, int64_t, const struct audit *a)
{
    struct audit_mark *m = ctx;
    m->is_found |=
        bytes_eq(a->action, bytes_str(m->action)) && bytes_starts(a->detail, bytes_str(m->text));
    return GZ_OK;
}

static enum gz_err find_mark(const struct loaded_suit *s, struct audit_mark *mark)
{
    struct matter m;
    TRY(matter_get_id(s->db, s->row->matter_id, &m));
    return audit_list_matter(s->db, bytes_str(m.handle), match_mark, mark);
}

/* The audit log cannot be rewritten, and its older releases are marked by the reason's sentence. */
static enum gz_err find_release(const struct loaded_suit *s, const struct suit_gate *g,
                                enum suit_hold hold, struct audit_mark *out)
{
    TRY(mark_release(s->row, g, hold, out));
    TRY(find_mark(s, out));
    if (out->is_found) return GZ_OK;
    TRY(mark_version(s->row, "", &g->reasons[hold], out));
    return find_mark(s, out);
}

static enum gz_err add_audit_entry(struct db *db, int64_t matter_id, struct audit entry)
{
    struct matter m;
    TRY(matter_get_id(db, matter_id, &m));
    entry.at_ms = time_to_ms(clock_now());
    entry.matter = bytes_str(m.handle);
    return audit_add(db, &entry);
}

enum gz_err suit_gate_note_untaken(struct db *db, int64_t filing_id)
{
    DEFER(filing_fini) struct filing f = {0};
    TRY(filing_get_by_id(db, filing_id, &f));
    if (filing_kind_of(&f) != FILING_OF_SUIT) return GZ_OK;
    DB_BEGIN(db);
    TRY(add_audit_entry(db, f.matter_id,
                        (struct audit){.action = BYTES_LIT(SUIT_UNTAKEN_ACTION),
                                       .who = BYTES_LIT("guzheng"),
                                       .detail = bytes_str(f.reference)}));
    return db_commit(db);
}

/* Sets *out to the reason why a hold is lifted, or leaves it. Neither a stop nor a robot keeps the
 * bank from answering a court that has sent the filing back. */
static enum gz_err find_why_lifted(const struct loaded_suit *s, const struct suit_gate *g,
                                   enum suit_hold hold, const char **out)
{
    struct audit_mark released, untaken = {.action = SUIT_UNTAKEN_ACTION};
    TRY(find_release(s, g, hold, &released));
    if (released.is_found) *out = "期限将满，复核人已准许提交";
    if (released.is_found || (hold != SUIT_HOLD_CONFLICT && hold != SUIT_HOLD_STOPPED))
        return GZ_OK;
    (void)snprintf(untaken.text, sizeof untaken.text, "%s", s->row->reference);
    TRY(find_mark(s, &untaken));
    if (untaken.is_found) *out = "法院退回后重新提交";
    return GZ_OK;
}

static enum gz_err lift_hold_if_allowed(const struct loaded_suit *s, enum suit_hold hold,
                                        struct suit_gate *g)
{
    const char *why = NULL;
    if (g->reasons[hold].n > 0) TRY(find_why_lifted(s, g, hold, &why));
    if (why == NULL) return GZ_OK;
    g->reasons[hold].n = 0;
    POOL_EACH(f, g->findings) {
        if (hold_of_finding(f) != hold) continue;
        screening_result_make_warning(&g->findings, f);
        f->override_reason = why;
    }
    return GZ_OK;
}

/* --- finding the holds ------------------------------------------------------------------------ */

static enum gz_err find_outdated(const struct litigation_context *l, struct loaded_suit *s,
                                 struct suit_gate *g)
{
    DEFER(change_requests_fini) struct draft_change_requests asked = {0};
    struct buf                *reason = &g->reasons[SUIT_HOLD_OUTDATED];
    const struct suit_filings *filings;
    if (s->row->state == SUIT_DROPPED) return GZ_OK;
    TRY(suit_changes_find_since_draft(l, s, &g->changes));
    if (g->changes.rows != NULL) {
        TRY(suit_changes_describe(&g->changes, reason));
        return buf_add_str(reason, g->changes.is_settled
                                       ? "。已无逾期未还款项：请放弃起诉；法院已收件的，请撤诉"
                                       : "。请重新起草，再由另一人复核");
    }
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    if (g->is_version_at_court || !has_court_received(filings)) return GZ_OK;
    TRY(change_requests_read_with_answers(l, s->row->matter_id, s, &asked));
    if (!asked.replies_differ_from_draft) return GZ_OK;
    return buf_add_str(reason,
                       "起草后对法院的答复有变更，补正说明仍为原内容：请重新起草，再由另一人复核");
}

static enum gz_err explain_findings(const struct loaded_suit *s, enum suit_hold hold,
                                    const char *remedy, struct suit_gate *g)
{
    POOL_EACH(f, g->findings) {
        if (hold_of_finding(f) != hold) continue;
        TRY(buf_add_all(&g->reasons[hold], f->reason, "。"));
        /* A finding that was stored with the draft has no facts, but keeps its wording. */
        TRY(buf_add_all(&g->facts[hold], "\n", screening_finding_definition_of(f->id)->code, "\t",
                        f->facts[0] != 0 ? f->facts : f->reason));
    }
    if (g->reasons[hold].n > 0) TRY(buf_add_str(&g->reasons[hold], remedy));
    return lift_hold_if_allowed(s, hold, g);
}

static enum gz_err find_holds_of_screening(const struct litigation_context *l,
                                           struct loaded_suit *s, struct suit_gate *g)
{
    const struct date          today = date_in_beijing(clock_now());
    const struct suit_filings *filings;
    TRY(rescreen_draft_for_expired_rights(l, s, today, &g->findings));
    TRY(explain_findings(s, SUIT_HOLD_EXPIRED, advice_text_for_web(ADVICE_RIGHT_OVER), g));
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    if (!awaits_first_filing(s->row, filings)) return GZ_OK;
    TRY(draft_conflicts_find(l, s, today, &g->findings));
    return explain_findings(s, SUIT_HOLD_CONFLICT,
                            "请核对后更正或重新采集；存证记录无误的，说明理由后重新起草", g);
}

/* The facts name the import, so that a release does not extend to the next one. */
static enum gz_err find_importing(const struct loaded_suit *s, struct suit_gate *g)
{
    int64_t import_id;
    TRY(lacking_loan_find_unwritten_sheet(s->db, s->row, &import_id));
    if (import_id == 0) return GZ_OK;
    TRY(buf_addf(&g->reasons[SUIT_HOLD_IMPORTING],
                 "第 %lld 批台账正在导入，导入后才能确定该笔贷款有无新的余额：请稍后再试",
                 (long long)import_id));
    TRY(buf_addf(&g->facts[SUIT_HOLD_IMPORTING], "\n%lld", (long long)import_id));
    return lift_hold_if_allowed(s, SUIT_HOLD_IMPORTING, g);
}

/* A sheet that is half written seems to lack its other half, so only one of the two is told. */
static enum gz_err find_holds_of_sheets(const struct litigation_context *l,
                                        const struct loaded_suit *s, struct suit_gate *g)
{
    struct sheet_presence lacking;
    char                  day[DATE_TEXT_SIZE];
    TRY(find_importing(s, g));
    if (g->reasons[SUIT_HOLD_IMPORTING].n > 0) return GZ_OK;
    TRY(lacking_loan_of_suit(l, s->row, &lacking));
    if (lacking.loan_id == 0) return GZ_OK;
    TRY(buf_add_all(&g->reasons[SUIT_HOLD_LACKING], "贷款或其中的借据没有新的余额（最近的表为 ",
                    date_encode(date_of_days(lacking.file_day), day),
                    "）：请先在案件页核实是否已结清"));
    TRY(buf_add_all(&g->facts[SUIT_HOLD_LACKING], "\n", day));
    return lift_hold_if_allowed(s, SUIT_HOLD_LACKING, g);
}

/* A stop says nothing against the suit, so a near deadline lifts it without a reviewer. */
static enum gz_err find_stop(const struct litigation_context *l, const struct loaded_suit *s,
                             struct suit_gate *g)
{
    bool is_stopped;
    TRY(new_business_is_stopped_by_incident(l->db, &is_stopped));
    if (!is_stopped || loan_may_lose_right_by_waiting(l, s->row->matter_id, clock_now()))
        return GZ_OK;
    TRY(buf_add_str(&g->reasons[SUIT_HOLD_STOPPED], BUSINESS_STOP_ADVICE));
    return lift_hold_if_allowed(s, SUIT_HOLD_STOPPED, g);
}

enum gz_err suit_gate_read(const struct litigation_context *l, struct loaded_suit *s,
                           enum suit_way way, struct suit_gate *out)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    const bool is_first_filing = awaits_first_filing(s->row, filings);
    out->is_version_at_court = may_court_have_version(filings, s->row);
    if (way == SUIT_WAY_DOWNLOAD && out->is_version_at_court) return GZ_OK;
    if (way != SUIT_WAY_HAND_IN) {
        TRY(find_outdated(l, s, out));
        TRY(find_holds_of_screening(l, s, out));
    }
    if (is_first_filing && hold_closes_way(SUIT_HOLD_LACKING, way))
        TRY(find_holds_of_sheets(l, s, out));
    if (is_first_filing && hold_closes_way(SUIT_HOLD_STOPPED, way)) TRY(find_stop(l, s, out));
    return GZ_OK;
}

enum gz_err suit_gate_rescreen(const struct litigation_context *l, struct loaded_suit *s,
                               struct screening_results *out)
{
    DEFER(suit_gate_fini) struct suit_gate g = {0};
    TRY(find_holds_of_screening(l, s, &g));
    *out = g.findings;
    g.findings = (struct screening_results){0};
    return GZ_OK;
}

/* --- asking ----------------------------------------------------------------------------------- */

enum gz_err suit_gate_refuse(const struct suit_gate *g, enum suit_way way, struct buf *why)
{
    const enum suit_hold hold = suit_gate_hold(g, way);
    if (hold == SUIT_HOLD_NONE) return GZ_OK;
    if (hold == SUIT_HOLD_STOPPED) return refuse(why, GZ_BUSY, BUSINESS_STOP_REFUSAL);
    TRY(buf_add(why, buf_bytes(&g->reasons[hold])));
    return GZ_CONFLICT;
}

enum gz_err suit_gate_check(const struct litigation_context *l, const struct suit *s,
                            enum suit_way way, struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    DEFER(suit_gate_fini) struct suit_gate     g = {0};
    TRY(suit_gate_read(l, &loaded, way, &g));
    return suit_gate_refuse(&g, way, why);
}

enum gz_err suit_gate_pass_download(const struct litigation_context *l, const struct suit *version,
                                    struct buf *why)
{
    if (version->state != SUIT_APPROVED) return GZ_OK;
    TRY(suit_gate_check(l, version, SUIT_WAY_DOWNLOAD, why));
    return suit_versions_note_download(l->db, version, clock_now());
}

/* --- releasing -------------------------------------------------------------------------------- */

bool suit_gate_may_release(const struct litigation_context *l, const struct suit *s,
                           const struct suit_gate *g)
{
    return s->state == SUIT_APPROVED &&
           suit_hold_task(suit_gate_hold(g, SUIT_WAY_FILING)) != FILING_TASK_NONE &&
           loan_may_lose_right_by_waiting(l, s->matter_id, clock_now());
}

enum gz_err suit_gate_release(const struct litigation_context *l, const struct account *by,
                              const struct suit *s, struct bytes reason, struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    DEFER(suit_gate_fini) struct suit_gate     g = {0};
    TRY(suit_gate_read(l, &loaded, SUIT_WAY_FILING, &g));
    const enum suit_hold first = suit_gate_hold(&g, SUIT_WAY_FILING);
    if (first == SUIT_HOLD_OUTDATED) return suit_gate_refuse(&g, SUIT_WAY_FILING, why);
    if (first == SUIT_HOLD_NONE || s->state != SUIT_APPROVED)
        return refuse(why, GZ_CONFLICT, "本案没有已复核而暂不能提交的版本：请刷新页面");
    if (!suit_gate_may_release(l, s, &g))
        return refuse(why, GZ_CONFLICT, "该笔贷款没有将满的期限：请先处理案件页所列的原因");
    DB_BEGIN(l->db);
    for (enum suit_hold hold = first; hold < SUIT_HOLD_NONE; hold++) {
        DEFER(buf_fini) struct buf detail = {0};
        struct audit_mark          mark;
        if (g.reasons[hold].n == 0) continue;
        TRY(mark_release(s, &g, hold, &mark));
        TRY(buf_add_all(&detail, mark.text, " ", suit_hold_title(hold), "："));
        TRY(buf_add(&detail, reason));
        TRY(add_audit_entry(l->db, s->matter_id,
                            (struct audit){.action = BYTES_LIT(SUIT_RELEASED_ACTION),
                                           .who = bytes_str(by->name),
                                           .detail = buf_bytes(&detail)}));
    }
    return db_commit(l->db);
}
