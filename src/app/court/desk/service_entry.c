#include "app/court/desk/service_entry.h"

#include <string.h>

#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/party_domicile.h"
#include "litigation/case_decisions.h"
#include "litigation/loan_event.h"

static bool is_before(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) < days_since_1970_or_zero(b);
}

static bool is_by_publication(const struct docket_entry *e)
{
    return docket_entry_has_code(e, SERVICE_CODES | DOCKET_BIT(HEARD)) &&
           e->result != RESULT_PRESENT && service_method_of_entry(e) == SERVICE_PUBLICATION;
}

static enum gz_err set_entry_day(struct docket_entry_draft *entry, json_t *fields, struct date day)
{
    json_t *when = json_of_time(beijing_midnight(day));
    entry->when = json_string_value(when);
    return json_put(fields, "when", when);
}

static enum gz_err defer_service(struct docket_entry_draft *entry, json_t *fields)
{
    TRY(json_put(fields, "service", json_string(entry->code)));
    entry->code = docket_code_name(DOCKET_PUBLISHED);
    return GZ_OK;
}

/* `e` is the decoded entry, with its day of publication. */
static enum gz_err enter_publication(const struct docket *d, const struct docket_entry *e,
                                     struct docket_entry_draft *entry, json_t *fields)
{
    const struct date end = service_end_of_publication(d, e);
    TRY(json_put(fields, "way", json_string(service_method_name(SERVICE_PUBLICATION))));
    TRY(json_put(fields, "published_on", json_of_date(e->published_on)));
    if (e->code == DOCKET_HEARD) return json_put(fields, "came_on", json_of_date(end));
    if (end.year != 0 && !is_before(e->recorded_on, end)) return set_entry_day(entry, fields, end);
    TRY(set_entry_day(entry, fields, e->published_on));
    return defer_service(entry, fields);
}

static enum gz_err check_publication(const struct docket *d, const struct docket_entry *e,
                                     struct buf *why)
{
    const struct docket_entry *paper = service_paper(d, e);
    const struct date          end = service_end_of_publication(d, e);
    if (e->service_method[0] != 0 &&
        service_method_from_text(e->service_method) != SERVICE_PUBLICATION)
        return refuse(why, GZ_MALFORMED, "“公告刊登日期”仅用于公告送达：请核对送达方式");
    const struct docket_entry *decision = case_decisions_read(d).first.newest_entry;
    /* Its service would be taken for the decision's, even if an earlier ruling was published. */
    if (e->code == DOCKET_DECISION_SERVED && decision != NULL &&
        (paper == NULL || paper->result == RESULT_RULING))
        paper = decision;
    if (paper == NULL)
        return refuse(why, GZ_MALFORMED,
                      "“公告刊登日期”及此前没有可送达的文书：请核对日期，或先登记该文书");
    /* It binds only once each party has signed for it. LAW 民事诉讼法#100 */
    if (paper->result == RESULT_MEDIATION)
        return refuse(why, GZ_MALFORMED, "调解书须经当事人签收，不能公告送达：请核对送达方式");
    if (is_before(e->published_on, paper->on))
        return refusef(why, GZ_MALFORMED, "“公告刊登日期”早于所送达的文书（%s）：请核对",
                       date_in_chinese(paper->on).text);
    if (e->code == DOCKET_HEARD && is_before(e->recorded_on, end))
        return refusef(why, GZ_MALFORMED, "传票的公告于%s期满，尚未送达：请核对，或改期开庭",
                       date_in_chinese(end).text);
    return GZ_OK;
}

/* An absence may repeat the day of a summons that the case system has reported. */
enum gz_err service_entry_complete_typed(const struct docket *d, struct docket_entry_draft *entry,
                                         json_t *fields, struct buf *why)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    const struct docket_entry e = docket_entry_decode(stored);
    if (stored == NULL) return GZ_MEMORY;
    if (!is_by_publication(&e)) return GZ_OK;
    if (e.published_on.year != 0) {
        TRY(check_publication(d, &e, why));
        return enter_publication(d, &e, entry, fields);
    }
    if (e.code != DOCKET_HEARD)
        return refuse(why, GZ_MALFORMED, "公告送达的，请填写“公告刊登日期”，送达日期由系统计算");
    if (!service_is_too_early(d, &e)) return GZ_OK;
    return refusef(why, GZ_MALFORMED,
                   "公告最早于%s期满：请填写“公告刊登日期”，送达日期由系统计算；"
                   "不是公告送达的，请选择“送达方式”",
                   date_in_chinese(service_end_of_publication(d, &e)).text);
}

static bool says_period_has_ended(const char *text)
{
    return strstr(text, "满") != NULL || strstr(text, "视为") != NULL;
}

static bool says_notice_has_appeared(const char *text)
{
    return !says_period_has_ended(text) &&
           (strstr(text, "刊登") != NULL || strstr(text, "发布") != NULL ||
            strstr(text, "张贴") != NULL);
}

static bool is_published_before_its_paper(const struct docket *d, struct docket_entry e)
{
    const struct date published_on = e.published_on;
    e.published_on = (struct date){0};
    const struct docket_entry *paper = service_paper(d, &e);
    return published_on.year != 0 && paper != NULL && is_before(published_on, paper->on);
}

/* A report's own day is that of the service, unless it says otherwise or is too early. It is then
 * that of the publication. Where the report calls it the end of the period, only a clerk can tell.
 */
enum gz_err service_entry_complete_reported(const struct docket       *d,
                                            struct docket_entry_draft *entry, json_t *fields)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    struct docket_entry       e = docket_entry_decode(stored);
    if (stored == NULL) return GZ_MEMORY;
    if (e.code == DOCKET_HEARD) return GZ_OK;
    if (!is_by_publication(&e))
        return service_is_too_early(d, &e) ? defer_service(entry, fields) : GZ_OK;
    if (is_published_before_its_paper(d, e)) {
        (void)json_object_del(fields, "published_on");
        return defer_service(entry, fields);
    }
    if (e.published_on.year != 0) return enter_publication(d, &e, entry, fields);
    const bool is_too_early = service_is_too_early(d, &e);
    if (is_too_early && says_period_has_ended(e.text)) return defer_service(entry, fields);
    if (is_too_early || says_notice_has_appeared(e.text)) e.published_on = e.on;
    else if (is_before(e.recorded_on, e.occurs_on))
        e.published_on = date_of_days(date_to_days(e.occurs_on) -
                                      service_publication_days(domicile_of_party(d, e.party)));
    const bool is_published = e.published_on.year != 0 && !is_before(e.recorded_on, e.published_on);
    return is_published ? enter_publication(d, &e, entry, fields) : GZ_OK;
}

json_t *service_entry_publication_json(const struct docket *d, enum docket_entry_code code,
                                       int party_number)
{
    const struct docket_entry *e = service_find_publication(d, code, party_number);
    if (e == NULL) return NULL;
    return JSON_OBJECT_OF(
        PUT_IF_ANY("published_on", json_of_date_unless_unset(e->published_on)),
        PUT_IF_ANY("ends_on", json_of_date_unless_unset(service_end_of_publication(d, e))));
}

bool service_entry_was_published(const struct docket *d, int party_number)
{
    const struct docket_entry *served = docket_find_last_entry(d, DOCKET_BIT(SERVED), party_number);
    if (service_find_publication(d, DOCKET_SERVED, party_number) != NULL) return true;
    return served != NULL && is_by_publication(served);
}
