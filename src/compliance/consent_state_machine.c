#include "compliance/consent_state_machine.h"

#include "litigation/working_day_calendar.h"

enum {
    /* A dispute about a credit record must be answered within this many days (征信业管理条例,
     * article 25). */
    CREDIT_DISPUTE_DAYS = 20,
    REQUEST_WORKING_DAYS = 15,
    ANY_GRANT = STEP_BIT(GRANT_OVER + 1) - 1,
    ENTERERS = STEP_BIT(ROLE_BORROWER) | STEP_BIT(ROLE_OFFICER) | STEP_BIT(ROLE_PROTECTION),
};

const char *const agreement_keys[] = {
    "contract",    "business", "enterprise_credit", "personal_credit", "sensitive_info",
    "entity_info", NULL};
const char *const grant_state_keys[] = {"none", "live", "withdrawn", "over"};
const char *const data_request_type_keys[] = {"copy",  "correct", "credit",
                                              "erase", "explain", NULL};
const char *const data_request_result_keys[] = {"done", "partly", "refused", NULL};
static_assert(COUNT_OF(agreement_keys) == AGREEMENTS + 1);

const struct state_machine_event_rule consent_rows[] = {
    [CONSENT_SHOW] = {"show", ANY_GRANT, ENTERERS},
    [CONSENT_GIVE] = {"give", ANY_GRANT, ENTERERS},
    [CONSENT_PREVIEW_WITHDRAWAL] = {"foresee", STEP_BIT(GRANT_LIVE), ENTERERS},
    [CONSENT_WITHDRAW] = {"withdraw", STEP_BIT(GRANT_LIVE), ENTERERS},
    [CONSENT_EXPIRE] = {"expire", STEP_BIT(GRANT_LIVE), STEP_BIT(ROLE_TIMER)},
    [CONSENT_OPEN_REQUEST] = {"ask", STEP_BIT(DATA_REQUEST_UNASKED), ENTERERS},
    [CONSENT_ANSWER_REQUEST] = {"answer", STEP_BIT(DATA_REQUEST_PENDING),
                                STEP_BIT(ROLE_PROTECTION)},
    {0},
};

const char *agreement_title(enum agreement a)
{
    return a == AGREEMENT_CONTRACT ? "借款合同" : agreement_label(a);
}

bool consent_items_contain(struct consent_items items, struct bytes item)
{
    for (size_t i = 0; i < items.n; i++)
        if (bytes_eq(items.all[i], item)) return true;
    return false;
}

const struct agreement_version *agreement_version_in_force(
    struct published_agreement_versions versions, enum agreement a, struct date today)
{
    const struct agreement_version *found = NULL;
    for (size_t i = 0; i < versions.n; i++) {
        const int64_t from = date_to_days(versions.all[i].effective_on);
        if (versions.all[i].agreement != a || from > date_to_days(today)) continue;
        if (found == NULL || from >= date_to_days(found->effective_on)) found = &versions.all[i];
    }
    return found;
}

struct date personal_data_request_deadline(const struct personal_data_request_status *w)
{
    struct date due = w->asked_on;
    if (w->request_type == DATA_REQUEST_CREDIT)
        return date_of_days(date_to_days(due) + CREDIT_DISPUTE_DAYS);
    for (int i = 0; i < REQUEST_WORKING_DAYS; i++)
        due = period_end_moved_to_working_day(due, 1).date;
    return due;
}

void consent_list_effects_of_withdrawal(const struct customer_consents *c, enum agreement a,
                                        struct consent_event_side_effects *effects)
{
    if (a == AGREEMENT_ENTERPRISE_CREDIT) EFFECT_ADD(effects, DO_STOP_ENTERPRISE_INQUIRY);
    if (a == AGREEMENT_PERSONAL_CREDIT) EFFECT_ADD(effects, DO_STOP_PERSONAL_INQUIRY);
    if (a != AGREEMENT_SENSITIVE_INFO) return;
    EFFECT_ADD(effects, DO_STOP_RECOGNITION);
    if (!c->is_contract_active) EFFECT_ADD(effects, DO_STOP_IDENTITY_CHECK);
}

static bool was_shown_to_customer_recently(struct time shown_at, struct time now)
{
    return shown_at.s != 0 && now.s - shown_at.s <= CONSENT_SHOWN_S;
}

static bool consent_items_match_agreement(const struct agreement_version *agreement,
                                          struct consent_items            items)
{
    for (size_t i = 0; i < items.n; i++) {
        const struct bytes item = items.all[i];
        if (consent_items_contain((struct consent_items){items.all, i}, item)) return false;
        if (!consent_items_contain(agreement->required_items, item) &&
            !consent_items_contain(agreement->optional_items, item))
            return false;
    }
    for (size_t i = 0; i < agreement->required_items.n; i++)
        if (!consent_items_contain(items, agreement->required_items.all[i])) return false;
    return true;
}

static enum event_refusal give_consent(struct consent_grant_status       *g,
                                       const struct agreement_version    *text,
                                       const struct consent_event        *e,
                                       struct consent_event_side_effects *effects)
{
    if (e->agreement == AGREEMENT_CONTRACT) return STEP_CONTRACT;
    if (text == NULL || !was_shown_to_customer_recently(g->shown_at, e->by.at) ||
        !bytes_eq(g->shown_version, text->version))
        return STEP_NOT_SHOWN;
    if (!consent_items_match_agreement(text, e->items)) return STEP_ITEMS;
    if (e->until.year != 0 && date_to_days(e->until) < event_beijing_day_number(&e->by))
        return STEP_PAST;
    g->state = GRANT_LIVE;
    g->until = e->until;
    EFFECT_ADD(effects, DO_RECORD_GRANT);
    return STEP_ACCEPTED;
}

static enum event_refusal apply_consent_event(struct customer_consents          *c,
                                              const struct consent_event        *e,
                                              struct consent_event_side_effects *effects)
{
    const struct date               today = date_in_beijing(e->by.at);
    const struct agreement_version *text =
        agreement_version_in_force(c->texts, e->agreement, today);
    struct consent_grant_status *g = &c->of[e->agreement];
    switch (e->kind) {
    case CONSENT_SHOW:
        if (text == NULL || !bytes_eq(text->version, e->version) || !bytes_eq(text->sm3, e->sm3))
            return STEP_TEXT;
        g->shown_version = text->version;
        g->shown_at = e->by.at;
        break;
    case CONSENT_GIVE: return give_consent(g, text, e, effects);
    case CONSENT_PREVIEW_WITHDRAWAL: g->withdrawal_previewed_at = e->by.at; break;
    case CONSENT_WITHDRAW:
        if (!was_shown_to_customer_recently(g->withdrawal_previewed_at, e->by.at))
            return STEP_NOT_SHOWN;
        g->state = GRANT_WITHDRAWN;
        EFFECT_ADD(effects, DO_RECORD_WITHDRAWAL);
        consent_list_effects_of_withdrawal(c, e->agreement, effects);
        break;
    case CONSENT_EXPIRE:
        if (g->until.year == 0 || date_to_days(today) <= date_to_days(g->until)) return STEP_EARLY;
        g->state = GRANT_OVER;
        break;
    case CONSENT_OPEN_REQUEST:
        c->request =
            (struct personal_data_request_status){DATA_REQUEST_PENDING, e->request_type, today};
        EFFECT_ADD(effects, DO_TELL_PROTECTION_ASKED);
        if (e->request_type == DATA_REQUEST_CREDIT) EFFECT_ADD(effects, DO_MARK_CREDIT);
        break;
    case CONSENT_ANSWER_REQUEST:
        if (e->outcome != DATA_REQUEST_DONE && !e->has_ground) return STEP_GROUND;
        c->request.state = DATA_REQUEST_CLOSED;
        EFFECT_ADD(effects, DO_TELL_CUSTOMER_ANSWERED);
        if (c->request.request_type == DATA_REQUEST_CREDIT) EFFECT_ADD(effects, DO_UNMARK_CREDIT);
        break;
    }
    return STEP_ACCEPTED;
}

enum event_refusal consent_handle_event(struct customer_consents *c, const struct consent_event *e,
                                        struct consent_event_side_effects *effects)
{
    const unsigned state = e->kind >= CONSENT_OPEN_REQUEST ? (unsigned)c->request.state
                                                           : (unsigned)c->of[e->agreement].state;

    enum event_refusal refusal =
        event_check_time_state_and_role(&consent_rows[e->kind], state, c->last_event_at, &e->by);
    if (refusal == STEP_ACCEPTED) refusal = apply_consent_event(c, e, effects);
    if (refusal == STEP_ACCEPTED) c->last_event_at = e->by.at;
    return refusal;
}
