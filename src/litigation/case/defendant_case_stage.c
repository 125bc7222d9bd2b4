#include "litigation/case/defendant_case_stage.h"

#include "litigation/case/defence_deadline_extension.h"
#include "litigation/case/appeal_status.h"
#include "litigation/case/party_domicile.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/case/service.h"

const char *defendant_case_stage_name(enum defendant_case_stage s)
{
    static const char *const names[] = {
#define PARTY_STAGE_NAME(constant, name) name,
        PARTY_STAGES(PARTY_STAGE_NAME)
#undef PARTY_STAGE_NAME
    };
    return names[s];
}

/* --- testing which parties a docket entry names ----------------------------------------------- */

/* Returns a mask with bit n set if the docket entry names participant number n, or 0 if it names
 * none. */
static uint64_t party_mask_of_docket_entry(const struct docket_entry *entry)
{
    return entry->party < 1 || entry->party > PARTY_PLACE_MAX ? 0 : (uint64_t)1 << entry->party;
}

bool docket_entry_names_party_in_mask(const struct docket_entry *entry, uint64_t party_mask)
{
    return (party_mask_of_docket_entry(entry) & party_mask) != 0;
}

static bool is_earlier_day(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

/* Returns the domicile of a person who has several participant numbers in the case. The person
 * counts as abroad only if marked so under every number; otherwise the shorter mainland deadlines
 * apply. */
static enum domicile domicile_of_person(const struct docket *d, uint64_t party_mask)
{
    for (int party_number = 1; party_number <= PARTY_PLACE_MAX; party_number++)
        if ((party_mask >> party_number & 1) != 0 &&
            domicile_of_party(d, party_number) != DOMICILE_ABROAD)
            return DOMICILE_MAINLAND;
    return party_mask == 0 ? DOMICILE_MAINLAND : DOMICILE_ABROAD;
}

/* --- finding when the complaint was served on the defendant ----------------------------------- */

struct service_date_range {
    size_t      n;
    struct date first, last;
};

static void extend_service_date_range(struct service_date_range *s, struct date day)
{
    if (s->n == 0 || is_earlier_day(day, s->first)) s->first = day;
    if (s->n == 0 || is_earlier_day(s->last, day)) s->last = day;
    s->n++;
}

/* Returns the earliest deadline for filing a defence among the participants in `party_mask`. For a
 * participant whose service is not recorded, the period runs from served_on. */
static struct working_day_date earliest_defence_deadline(
    const struct docket *d, uint64_t party_mask, const struct service_date_range *service_by_party,
    struct date served_on)
{
    struct working_day_date first = {0};
    for (int party_number = 1; party_number <= PARTY_PLACE_MAX; party_number++) {
        if ((party_mask >> party_number & 1) == 0) continue;
        const struct working_day_date last = defence_deadline_of_party(
            d, party_number,
            service_by_party[party_number].n > 0 ? service_by_party[party_number].last : served_on);
        if (first.date.year == 0 || is_earlier_day(last.date, first.date)) first = last;
    }
    return first.date.year != 0 ? first : deadline_of_duty_started_on(LAST_DAY_ANSWER, served_on);
}

static enum gz_err find_when_complaint_was_served(
    const struct docket *d, struct participant_numbers_of_one_defendant person, struct date today,
    struct defendant_case_status *out)
{
    struct service_date_range own = {0}, nameless = {0}, of_place[PARTY_PLACE_MAX + 1] = {0};
    uint64_t                  named = 0, named_by_court = 0;
    DOCKET_EACH(entry, d) {
        if (entry->code != DOCKET_SERVED) continue;
        if (entry->on.year == 0) return GZ_MALFORMED;
        named |= party_mask_of_docket_entry(entry);
        if (!entry->is_from_bank) named_by_court |= party_mask_of_docket_entry(entry);
        if ((party_mask_of_docket_entry(entry) & person.party_mask) != 0)
            extend_service_date_range(&of_place[__builtin_ctzll(party_mask_of_docket_entry(entry))],
                                      entry->on);
        if (entry->party == 0) extend_service_date_range(&nameless, entry->on);
    }
    /* A repeated service restarts the answer period. If the defendant has two participant numbers,
     * the earlier of the two service dates counts. */
    for (size_t i = 0; i < COUNT_OF(of_place); i++)
        if (of_place[i].n > 0) extend_service_date_range(&own, of_place[i].last);
    /* Count the defendants that the court has served. Service entries typed in by bank staff are
     * skipped, because they may duplicate a court's entry that names no party. */
    const size_t all = nameless.n + (size_t)__builtin_popcountll(named_by_court);
    if (own.n == 0 && (nameless.n == 0 || all < person.defendants_n)) return GZ_MISSING;
    const struct date latest = own.n > 0 ? own.first : nameless.last;
    out->served_on = own.n > 0 ? own.first : nameless.first;
    out->answer_by = earliest_defence_deadline(
        d, own.n > 0 ? person.party_mask & named : person.party_mask, of_place, out->served_on);
    out->is_service_date_certain = !is_earlier_day(out->served_on, latest);
    const enum domicile domicile = domicile_of_person(d, person.party_mask);
    out->answer_days = deadline_length_in_days(LAST_DAY_ANSWER, domicile);
    out->appeal_days = deadline_length_in_days(LAST_DAY_APPEAL, domicile);
    out->may_answer =
        !is_earlier_day(period_end_moved_to_working_day(latest, out->answer_days).date, today) ||
        !is_earlier_day(out->answer_by.date, today);
    return GZ_OK;
}

/* --- advancing the defendant's stage through the docket's later entries ----------------------- */

/* The state of one pass through the docket, which works out one defendant's stage. The uint64_t
 * fields are bit masks of participant numbers. */
struct defendant_stage_scan_state {
    struct defendant_case_status status;
    const struct docket         *docket;
    uint64_t                     party_mask, answered_mask, dropped_mask;
    /* One person may have several participant numbers in a case. This is the bit of the number
     * whose appeal period ends first. */
    uint64_t                     appeal_party_bit;
    bool is_small_claim; /* LAW 民事诉讼法#165: a small claim cannot be appealed */
    bool has_appealed;
};

/* Moves the defendant to `stage`. During an enforcement the stage does not change until the court
 * ends the enforcement. */
static void move_defendant_to_stage(struct defendant_stage_scan_state *w,
                                    enum defendant_case_stage          stage,
                                    const struct docket_entry         *entry)
{
    if (w->status.stage == PARTY_ENFORCED && stage != PARTY_ENFORCEMENT_ENDED) return;
    const bool is_moved = stage == PARTY_HEARING && w->status.stage == PARTY_HEARING &&
                          docket_hearing_reschedules_earlier(entry, w->status.entry);
    w->status.replaced_hearing = is_moved ? w->status.entry : NULL;
    w->status.stage = stage;
    w->status.entry = entry;
    w->status.is_decided |= stage != PARTY_HEARING;
}

static void apply_decision_to_defendant_stage(struct defendant_stage_scan_state *w,
                                              const struct docket_entry         *entry)
{
    const bool is_first_instance = entry->code == DOCKET_DECISION;
    if (is_first_instance && entry->result == RESULT_MEDIATION) {
        move_defendant_to_stage(w, PARTY_MEDIATED, entry);
        return;
    }
    w->status.judgment = entry;
    w->status.appeal_by = (struct date){0};
    w->has_appealed = !is_first_instance;
    move_defendant_to_stage(w, is_first_instance ? PARTY_JUDGED : PARTY_APPEAL_DECIDED, entry);
}

/* Updates whether the defendant may see the newest decision, which is so once it was served on the
 * defendant. A decision that has taken effect counts as served on everybody. */
static void update_whether_defendant_may_see_decision(struct defendant_stage_scan_state *w,
                                                      const struct docket_entry         *entry)
{
    const bool is_final = docket_entry_has_code(w->status.judgment, DOCKET_BIT(APPEAL_DECISION));
    const bool has_come =
        entry->code == DOCKET_FINAL_SERVED ||
        (!is_final && (entry->code == DOCKET_DECISION_SERVED || entry->code == DOCKET_APPEAL));
    if (docket_entry_decides_claim(entry)) w->status.may_see_decision = false;
    if (has_come && docket_entry_names_party_in_mask(entry, w->party_mask) &&
        (w->status.judgment != NULL || w->status.stage == PARTY_MEDIATED))
        w->status.may_see_decision = true;
    if (w->status.stage == PARTY_ENFORCED ||
        (entry->code == DOCKET_EFFECTIVE && w->status.stage != PARTY_DISMISSED))
        w->status.may_see_decision = true;
}

static enum gz_err apply_service_of_decision(struct defendant_stage_scan_state *w,
                                             const struct docket_entry         *entry)
{
    if (entry->code != DOCKET_DECISION_SERVED) return GZ_OK;
    if (w->status.judgment == NULL) return GZ_OK;
    const bool is_other_place =
        w->status.appeal_by.year != 0 && w->appeal_party_bit != party_mask_of_docket_entry(entry);
    if (entry->on.year == 0) return is_other_place ? GZ_OK : GZ_MALFORMED;
    const struct date last =
        deadline_adjusted_for_domicile(w->docket, entry->party, LAST_DAY_APPEAL, entry->on).date;
    if (is_other_place && !is_earlier_day(last, w->status.appeal_by)) return GZ_OK;
    w->appeal_party_bit = party_mask_of_docket_entry(entry);
    w->status.appeal_by = last;
    return GZ_OK;
}

static enum gz_err apply_docket_entry_about_defendant(struct defendant_stage_scan_state *w,
                                                      const struct docket_entry         *entry)
{
    if (entry->code == DOCKET_APPEAL) w->has_appealed = true;
    if (entry->code == DOCKET_DEFENCE) w->answered_mask |= party_mask_of_docket_entry(entry);
    if (entry->code == DOCKET_DROPPED) w->dropped_mask |= party_mask_of_docket_entry(entry);
    if (entry->code == DOCKET_DROPPED && w->dropped_mask == w->party_mask)
        move_defendant_to_stage(w, PARTY_DROPPED, entry);
    return apply_service_of_decision(w, entry);
}

/* Resets the stage of a defendant who was dropped from the suit and is now added to it again. */
static void reset_stage_of_re_added_defendant(struct defendant_stage_scan_state *w,
                                              const struct docket_entry         *entry)
{
    if (entry->code != DOCKET_JOINED || !docket_entry_names_party_in_mask(entry, w->party_mask))
        return;
    w->dropped_mask &= ~party_mask_of_docket_entry(entry);
    if (w->status.stage != PARTY_DROPPED) return;
    w->status.stage = PARTY_SERVED;
    w->status.entry = NULL;
    w->status.is_decided = false;
}

/* A published decision invites its party to fetch it, and he must learn his last day in time. */
static enum gz_err apply_publication_to_defendant_stage(struct defendant_stage_scan_state *w,
                                                        const struct docket_entry *publication)
{
    const struct docket_entry service = service_expected(w->docket, publication);
    if (!service_is_open_publication(w->docket, publication) || service.on.year == 0 ||
        !docket_entry_names_party_in_mask(publication, w->party_mask))
        return GZ_OK;
    update_whether_defendant_may_see_decision(w, &service);
    return apply_service_of_decision(w, &service);
}

static enum gz_err apply_entry_to_defendant_stage(struct defendant_stage_scan_state *w,
                                                  const struct docket_entry         *entry)
{
    reset_stage_of_re_added_defendant(w, entry);
    if (w->status.stage == PARTY_DROPPED || entry->is_interlocutory) return GZ_OK;
    if (entry->code == DOCKET_PUBLISHED) return apply_publication_to_defendant_stage(w, entry);
    if (entry->code == DOCKET_EFFECTIVE && service_find_doubt_on_effect(w->docket) != NULL)
        return GZ_OK;
    /* An appeal decision that is reported again, or completed, keeps its service. */
    if (entry->code == DOCKET_APPEAL_DECISION &&
        docket_entry_has_code(w->status.judgment, DOCKET_BIT(APPEAL_DECISION)) &&
        days_since_1970_or_zero(entry->on) == days_since_1970_or_zero(w->status.judgment->on)) {
        if (w->status.entry == w->status.judgment) w->status.entry = entry;
        w->status.judgment = entry;
        return GZ_OK;
    }
    /* The bank's application for enforcement is ignored until the court starts enforcing, so that
     * the defendant is not warned. */
    if (entry->code == DOCKET_ENFORCEMENT && !docket_entry_starts_enforcement(entry)) return GZ_OK;
    switch (entry->code) {
    case DOCKET_ACCEPTED: w->is_small_claim = entry->result == RESULT_SMALL; break;
    case DOCKET_HEARING: move_defendant_to_stage(w, PARTY_HEARING, entry); break;
    case DOCKET_APPEAL: move_defendant_to_stage(w, PARTY_APPEALED, entry); break;
    case DOCKET_ENFORCEMENT: move_defendant_to_stage(w, PARTY_ENFORCED, entry); break;
    case DOCKET_ENFORCEMENT_ENDED:
        move_defendant_to_stage(w, PARTY_ENFORCEMENT_ENDED, entry);
        break;
    case DOCKET_DISMISSED: move_defendant_to_stage(w, PARTY_DISMISSED, entry); break;
    case DOCKET_EFFECTIVE:
        /* Only a judgment moves the defendant to the stage "in force". A settled or dismissed case
         * keeps its stage, because a settlement binds from its signature and a dismissal asks
         * nothing of the defendant. */
        if (w->status.stage < PARTY_MEDIATED) move_defendant_to_stage(w, PARTY_IN_FORCE, entry);
        break;
    default:
        if (docket_entry_decides_claim(entry)) apply_decision_to_defendant_stage(w, entry);
    }
    update_whether_defendant_may_see_decision(w, entry);
    return docket_entry_names_party_in_mask(entry, w->party_mask)
               ? apply_docket_entry_about_defendant(w, entry)
               : GZ_OK;
}

/* Returns the defendant's stage once there is a judgment. The defendant's own appeal period keeps
 * running after another party has appealed. */
static enum defendant_case_stage defendant_stage_after_judgment(
    const struct defendant_stage_scan_state *w, struct date today)
{
    const struct defendant_case_status *at = &w->status;
    if (w->is_small_claim) return at->stage == PARTY_JUDGED ? PARTY_PAST_APPEAL : at->stage;
    if (at->appeal_by.year == 0 || w->has_appealed) return at->stage;
    if (!is_earlier_day(at->appeal_by, today)) return PARTY_MAY_APPEAL;
    return at->stage == PARTY_JUDGED ? PARTY_PAST_APPEAL : at->stage;
}

/* Returns the defendant's stage today. A court's system may report "concluded" while an appeal or
 * enforcement is still to come, so that status counts only if the docket has no decision. */
static enum defendant_case_stage defendant_stage_as_of_today(
    const struct defendant_stage_scan_state *w, enum court_filing_state state, struct date today)
{
    const enum defendant_case_stage stage = w->status.stage;
    if (state == COURT_WITHDRAWN) return PARTY_WITHDRAWN;
    if (state == COURT_DEEMED_WITHDRAWN) return PARTY_DEEMED_WITHDRAWN;
    if (!w->status.is_decided && state == COURT_CONCLUDED) return PARTY_CONCLUDED;
    if (stage == PARTY_JUDGED || stage == PARTY_APPEALED)
        return defendant_stage_after_judgment(w, today);
    if (stage == PARTY_SERVED) return w->status.may_answer ? PARTY_SERVED : PARTY_WAITING;
    const bool is_past = stage == PARTY_HEARING && w->status.entry->occurs_on.year != 0 &&
                         is_earlier_day(w->status.entry->occurs_on, today);
    return is_past ? PARTY_HEARD : stage;
}

/* Once every appeal is withdrawn, moves the defendant back to the stage before the appeals, until
 * the court confirms that the decision has taken effect. */
static void revert_stage_if_appeals_withdrawn(const struct court_case_progress *c,
                                              struct defendant_case_status     *status)
{
    if (status->stage != PARTY_APPEALED || appeal_status_of(c).stage != APPEAL_STAGE_WITHDRAWN)
        return;
    status->entry = c->decision;
    if (status->judgment == NULL) status->stage = PARTY_DISMISSED;
    else status->stage = status->may_see_decision ? PARTY_PAST_APPEAL : PARTY_JUDGED;
}

/* An appeal's result decides the stage only once the defendant may see it. */
static void apply_appeal_result(const struct court_case_progress *c,
                                struct defendant_case_status     *status)
{
    if (!status->may_see_decision || status->stage == PARTY_DROPPED) return;
    if (c->appeal_result == RESULT_SETTLED && status->stage <= PARTY_IN_FORCE)
        status->stage = PARTY_MEDIATED;
    if (!case_decisions_ends_suit(c->appeal_result)) return;
    status->stage = c->appeal_result == RESULT_SUIT_DISMISSED ? PARTY_DISMISSED : PARTY_WITHDRAWN;
    status->entry = status->judgment;
    status->judgment = NULL;
    status->may_see_decision = false;
}

/* Returns the docket entry that dates the suit's withdrawal. Some stored dockets have no such
 * entry, so the docket's last entry is used instead. */
static const struct docket_entry *find_suit_withdrawal_entry(const struct court_case_progress *c)
{
    const docket_code_set code =
        c->state == COURT_WITHDRAWN ? DOCKET_BIT(WITHDRAWN) : DOCKET_BIT(DEEMED_WITHDRAWN);
    const struct docket_entry *own = docket_find_last_entry(&c->docket, code, 0);
    return own != NULL ? own : docket_find_last_entry(&c->docket, DOCKET_ANY_CODE, 0);
}

enum gz_err defendant_case_status_on_day(const struct court_case_progress           *c,
                                         struct participant_numbers_of_one_defendant person,
                                         struct date today, struct defendant_case_status *out)
{
    struct defendant_stage_scan_state w = {
        .status = {.stage = PARTY_SERVED}, .docket = &c->docket, .party_mask = person.party_mask};
    TRY(find_when_complaint_was_served(&c->docket, person, today, &w.status));
    const bool                                     is_void = settlement_is_void(c);
    const struct remand_and_retrial_docket_entries remand =
        remand_find_newest_in_docket(&c->docket);
    DOCKET_EACH(entry, &c->docket)
        if ((!is_void || entry->result != RESULT_MEDIATION) &&
            !remand_sets_aside_entry(remand, entry))
            TRY(apply_entry_to_defendant_stage(&w, entry));
    *out = w.status;
    out->stage = defendant_stage_as_of_today(&w, c->state, today);
    if (c->decision != NULL) revert_stage_if_appeals_withdrawn(c, out);
    out->may_answer &= w.answered_mask == 0 || w.answered_mask != w.party_mask;
    out->may_answer &= !w.status.is_decided && out->stage <= PARTY_HEARING;
    if (out->stage == PARTY_WITHDRAWN || out->stage == PARTY_DEEMED_WITHDRAWN)
        out->entry = find_suit_withdrawal_entry(c);
    apply_appeal_result(c, out);
    if (out->stage != PARTY_MAY_APPEAL) out->appeal_by = (struct date){0};
    return GZ_OK;
}
