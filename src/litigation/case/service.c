#include "litigation/case/service.h"

#include <string.h>

#include "litigation/case/party_domicile.h"
#include "litigation/case_decisions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

/* --- the ways --------------------------------------------------------------------------------- */

static const struct {
    /* `keywords` are the Chinese words that denote the method, and the first is its label. */
    const char *name, *keywords[5];
} service_methods[SERVICE_METHODS] = {
    [SERVICE_UNSTATED] = {"", {""}},
    [SERVICE_DIRECT] = {"direct", {"直接", "当面", "留置"}},
    [SERVICE_POST] = {"post", {"邮寄", "快递", "专递", "EMS"}},
    [SERVICE_ELECTRONIC] = {"electronic", {"电子", "短信", "邮箱", "微信"}},
    [SERVICE_PUBLICATION] = {"publication", {"公告"}},
};

const char *service_method_name(enum service_method method)
{
    return service_methods[method].name;
}

const char *service_method_label(enum service_method method)
{
    return service_methods[method].keywords[0];
}

/* If the text mentions publication and another method, publication wins, because it is used only
 * after other methods have failed. */
enum service_method service_method_from_text(const char *text)
{
    for (enum service_method method = SERVICE_PUBLICATION; method > SERVICE_UNSTATED; method--) {
        if (strcmp(text, service_methods[method].name) == 0) return method;
        for (const char *const *word = service_methods[method].keywords; *word != NULL; word++)
            if (strstr(text, *word) != NULL) return method;
    }
    return SERVICE_UNSTATED;
}

enum service_method service_method_of_entry(const struct docket_entry *e)
{
    if (e->code == DOCKET_PUBLISHED || e->published_on.year != 0) return SERVICE_PUBLICATION;
    const bool is_in_text = docket_entry_has_code(e, SERVICE_CODES) && e->service_method[0] == 0;
    return service_method_from_text(is_in_text ? e->text : e->service_method);
}

/* LAW 民事诉讼法#95, LAW 民事诉讼法#283 */
int service_publication_days(enum domicile domicile)
{
    enum { DAYS = 30, DAYS_ABROAD = 60 };
    return domicile == DOMICILE_ABROAD ? DAYS_ABROAD : DAYS;
}

/* --- the paper and the day -------------------------------------------------------------------- */

static bool is_before(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) < days_since_1970_or_zero(b);
}

static enum docket_entry_code service_code(const struct docket_entry *e)
{
    return e->code == DOCKET_PUBLISHED ? e->published_service : e->code;
}

/* A court's calendar may run ahead of the platform's, so this is the day that the entry states. */
static struct date stated_day(const struct docket_entry *e)
{
    if (e->code == DOCKET_HEARD) return e->received_on;
    return e->occurs_on.year != 0 ? e->occurs_on : e->on;
}

/* Nobody is served before he is a party to a registered case, or summoned to a retrial before the
 * remand. */
static const struct docket_entry *start_of_proceedings(const struct docket       *d,
                                                       const struct docket_entry *e)
{
    const struct docket_entry *start = remand_find_newest_in_docket(d).remand_entry;
    if (e->code == DOCKET_HEARD && start != NULL && !is_before(e->occurs_on, start->on))
        return start;
    start = e->party > 0 ? docket_find_last_entry(d, DOCKET_BIT(JOINED), e->party) : NULL;
    DOCKET_EACH(step, d)
        if (start == NULL && step->code == DOCKET_ACCEPTED) start = step;
    return start;
}

static docket_code_set papers_served_under(enum docket_entry_code code)
{
    switch (code) {
    case DOCKET_JURISDICTION_RULED:
        return DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_FINAL);
    case DOCKET_DECISION_SERVED:
        return DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(REFUSED) |
               DOCKET_BIT(WITHDRAWN) | DOCKET_BIT(DEEMED_WITHDRAWN);
    case DOCKET_RULING_SERVED: return DOCKET_BIT(DECISION) | DOCKET_BIT(CORRECTING_RULING);
    case DOCKET_APPEAL_SERVED: return DOCKET_BIT(APPEAL);
    case DOCKET_FINAL_SERVED: return DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(JURISDICTION_FINAL);
    default: return 0;
    }
}

/* A second report of a paper does not make it younger, and a procedural ruling does not take the
 * place of the decision before it. */
static bool displaces_paper(const struct docket_entry *newer, const struct docket_entry *paper,
                            enum docket_entry_code code)
{
    if (paper == NULL || newer->trial != paper->trial) return true;
    if (code == DOCKET_DECISION_SERVED && newer->result == RESULT_RULING) return false;
    return newer->code != paper->code || newer->is_interlocutory != paper->is_interlocutory ||
           (newer->result == RESULT_RULING) != (paper->result == RESULT_RULING);
}

const struct docket_entry *service_paper(const struct docket *d, const struct docket_entry *e)
{
    const enum docket_entry_code code = service_code(e);
    const struct date            day = e->published_on.year != 0 ? e->published_on : stated_day(e);
    const struct docket_entry   *paper = NULL;
    if (code == DOCKET_SERVED || code == DOCKET_HEARD) return start_of_proceedings(d, e);
    DOCKET_EACH(step, d) {
        if (is_before(day, step->on)) continue;
        if (step->code == DOCKET_CORRECTING_RULING && e->served_paper[0] != 0 &&
            strcmp(step->file_hash, e->served_paper) == 0)
            return step;
        if (docket_entry_has_code(step, papers_served_under(code)) &&
            displaces_paper(step, paper, code))
            paper = step;
    }
    return paper;
}

/* A service that lacks its day of publication may be a second report of a known publication. */
static struct date day_of_publication(const struct docket *d, const struct docket_entry *e,
                                      const struct docket_entry *paper)
{
    struct date day = e->published_on;
    if (day.year != 0) return day;
    DOCKET_EACH(other, d)
        if (other->code == DOCKET_PUBLISHED && other->published_service == service_code(e) &&
            other->party == e->party && other->published_on.year != 0 &&
            !is_before(stated_day(e), other->published_on) && service_paper(d, other) == paper)
            day = other->published_on;
    return day;
}

struct date service_end_of_publication(const struct docket *d, const struct docket_entry *e)
{
    const struct docket_entry *paper = service_paper(d, e);
    struct date                start = day_of_publication(d, e, paper);
    if (paper != NULL && is_before(start, paper->on)) start = paper->on;
    if (start.year == 0 || !input_date_is_in_accepted_years(start)) return (struct date){0};
    return date_of_days(date_to_days(start) +
                        service_publication_days(domicile_of_party(d, e->party)));
}

static bool is_report_without_way(const struct docket_entry *e)
{
    return docket_entry_has_code(e, SERVICE_CODES) && e->actor == BY_CASE_SYSTEM &&
           !e->is_entered && service_method_of_entry(e) == SERVICE_UNSTATED;
}

/* Whether the party is known to have been served in another way between the notice and `day`. */
static bool has_lapsed_by(const struct docket *d, const struct docket_entry *notice,
                          struct date day)
{
    DOCKET_EACH(e, d) {
        if (e->code != service_code(notice) || e->party != notice->party) continue;
        if (is_report_without_way(e) || service_method_of_entry(e) == SERVICE_PUBLICATION) continue;
        if (!is_before(e->on, notice->published_on) && !is_before(day, e->on)) return true;
    }
    return false;
}

/* A report that names no party is about every party. */
static bool falls_in_publication(const struct docket *d, const struct docket_entry *e)
{
    DOCKET_EACH(notice, d) {
        if (notice->published_on.year == 0 || service_code(notice) != e->code) continue;
        if (e->party != 0 && e->party != notice->party) continue;
        const bool is_running = !is_before(e->on, notice->published_on) &&
                                is_before(e->on, service_end_of_publication(d, notice));
        if (is_running && service_paper(d, notice) == service_paper(d, e) &&
            !has_lapsed_by(d, notice, e->on))
            return true;
    }
    return false;
}

/* A report that names no way may mean the running publication itself, or that the party has turned
 * up. Only a clerk can tell. */
bool service_is_too_early(const struct docket *d, const struct docket_entry *e)
{
    if (is_report_without_way(e)) return falls_in_publication(d, e);
    return docket_entry_has_code(e, SERVICE_CODES | DOCKET_BIT(HEARD)) && stated_day(e).year != 0 &&
           service_method_of_entry(e) == SERVICE_PUBLICATION &&
           is_before(stated_day(e), service_end_of_publication(d, e));
}

/* --- services that were stored too early ------------------------------------------------------ */

/* Whoever has come to the hearing has the complaint, however it was sent. */
static bool has_attended(const struct docket *d, int party_number)
{
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARD && e->party == party_number && e->result == RESULT_PRESENT)
            return true;
    return false;
}

/* A decision has found when its complaint was served, and its sums may rest on that day. */
bool service_mark_too_early(struct docket *d)
{
    bool has_marked = false;
    DOCKET_EACH(e, d) {
        if (!service_is_too_early(d, e)) continue;
        if (e->code == DOCKET_SERVED && has_attended(d, e->party)) continue;
        struct docket_entry *stored = &d->stored_entries[e->index];
        has_marked = stored->is_too_early = true;
        if (e->code == DOCKET_HEARD) continue;
        if (e->code == DOCKET_SERVED && case_decisions_read(d).n > 0) continue;
        stored->published_service = e->code;
        stored->code = DOCKET_PUBLISHED;
    }
    return has_marked;
}

/* --- publications that are no service yet ----------------------------------------------------- */

static bool is_of_same_paper_and_party(const struct docket_entry *a, const struct docket_entry *b)
{
    const bool names_other_paper = a->served_paper[0] != 0 && b->served_paper[0] != 0 &&
                                   strcmp(a->served_paper, b->served_paper) != 0;
    return service_code(a) == service_code(b) && a->party == b->party && !names_other_paper;
}

/* A party who turns up during the period is served in person, and the publication lapses. */
static bool is_replaced(const struct docket *d, const struct docket_entry *e)
{
    DOCKET_EACH(other, d) {
        if (other->index == e->index || !is_of_same_paper_and_party(e, other)) continue;
        const bool is_served_since =
            docket_entry_has_code(other, SERVICE_CODES) && !other->is_too_early &&
            !is_before(other->on, e->published_on.year != 0 ? e->published_on : e->on);
        if (other->index > e->index || is_served_since) return true;
    }
    return false;
}

bool service_is_open_publication(const struct docket *d, const struct docket_entry *e)
{
    return e->code == DOCKET_PUBLISHED && (SERVICE_CODES & DOCKET_BIT_OF(service_code(e))) != 0 &&
           !is_replaced(d, e);
}

const struct docket_entry *service_find_publication(const struct docket   *d,
                                                    enum docket_entry_code code, int party_number)
{
    DOCKET_EACH(e, d)
        if (e->published_service == code && e->party == party_number &&
            service_is_open_publication(d, e))
            return e;
    return NULL;
}

struct docket_entry service_expected(const struct docket *d, const struct docket_entry *e)
{
    struct docket_entry service = *e;
    if (e->code != DOCKET_PUBLISHED) return service;
    service.code = e->published_service;
    service.on = service.occurs_on = service_end_of_publication(d, e);
    return service;
}

/* A publication whose day is known ends by itself, even if its period has since grown. */
bool service_awaits_correction(const struct docket *d, const struct docket_entry *e)
{
    if (e->code != DOCKET_PUBLISHED) return e->is_too_early && !is_replaced(d, e);
    return e->published_on.year == 0 && service_is_open_publication(d, e);
}

/* Returns the first day on which the decision can be in force after this service, rest days aside.
 * LAW 民事诉讼法#158, LAW 民事诉讼法#171 */
static int32_t earliest_effect(const struct docket *d, const struct docket_entry *service,
                               const struct docket_entry *paper)
{
    const int32_t day = days_since_1970_or_zero(service->on);
    if (service->code == DOCKET_FINAL_SERVED || paper->result == RESULT_MEDIATION ||
        docket_is_small_claim(d))
        return day;
    const enum deadline_code period =
        paper->code == DOCKET_DECISION ? LAST_DAY_APPEAL : LAST_DAY_REFUSAL;
    return day + deadline_length_in_days(period, domicile_of_party(d, service->party)) + 1;
}

/* An effect that rests on a publication stays wrong if the party is then served in another way. */
static bool replaces_publication_after(const struct docket *d, const struct docket_entry *service,
                                       const struct docket_entry *effect)
{
    if (effect == NULL || service->index < effect->index) return false;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_PUBLISHED && is_of_same_paper_and_party(e, service)) return true;
    return false;
}

const struct docket_entry *service_find_doubt_on_effect(const struct docket *d)
{
    const struct docket_entry *effect = docket_find_last_entry(d, DOCKET_BIT(EFFECTIVE), 0);
    DOCKET_EACH(e, d) {
        if (service_code(e) != DOCKET_DECISION_SERVED && service_code(e) != DOCKET_FINAL_SERVED)
            continue;
        const bool is_published = service_method_of_entry(e) == SERVICE_PUBLICATION;
        if ((!is_published && !replaces_publication_after(d, e, effect)) || is_replaced(d, e))
            continue;
        const struct docket_entry *paper = service_paper(d, e), service = service_expected(d, e);
        if (paper == NULL || paper->result == RESULT_RULING || paper->is_interlocutory) continue;
        if (service_awaits_correction(d, e)) return e;
        if (effect != NULL &&
            days_since_1970_or_zero(stated_day(effect)) < earliest_effect(d, &service, paper))
            return e;
    }
    return NULL;
}
