/* The service (送达) of a court's paper has a paper, a party, a way and a day.
 *
 * A publication (公告) is no service until its period has ended. Until then the docket has it as a
 * DOCKET_PUBLISHED entry. The platform then adds the service under the usual code, so a service's
 * own entry never lies in the future. Pure. */
#pragma once
#include "litigation/case_docket.h"
#include "litigation/deadline/deadline_types.h"

#define SERVICE_CODES                                                                              \
    (DOCKET_BIT(SERVED) | DOCKET_BIT(JURISDICTION_RULED) | DOCKET_BIT(DECISION_SERVED) |           \
     DOCKET_BIT(RULING_SERVED) | DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(FINAL_SERVED))

enum service_method {
    SERVICE_UNSTATED,
    SERVICE_DIRECT,
    SERVICE_POST,
    SERVICE_ELECTRONIC,
    SERVICE_PUBLICATION,
    SERVICE_METHODS
};
/* Returns the API name, such as "post", or "" if the method is not stated. */
const char         *service_method_name(enum service_method method);
/* Returns the Chinese label, such as 邮寄 (post), or "" if the method is not stated. */
const char         *service_method_label(enum service_method method);
/* Returns the method that the text names. It is an API name, or a court's own words. */
enum service_method service_method_from_text(const char *text);
/* A service that has no member for its method may name it in its text. */
enum service_method service_method_of_entry(const struct docket_entry *e);

/* Returns the days after its publication on which a paper counts as served. */
int service_publication_days(enum domicile domicile);

/* The functions below take a service, a publication, or an absence with its summons as `e`. It need
 * not be in the docket yet. */

/* Returns the entry before which the served paper did not exist, or NULL if the docket has none. */
const struct docket_entry *service_paper(const struct docket *d, const struct docket_entry *e);
/* Returns the day on which a publication of the paper counts as served. If its own day is unknown,
 * that is the earliest possible day, or no day without a paper. */
struct date service_end_of_publication(const struct docket *d, const struct docket_entry *e);
/* Whether `e` is a service by publication whose period cannot have ended on its day. */
bool        service_is_too_early(const struct docket *d, const struct docket_entry *e);

/* Marks the stored services that are too early, and makes them publications of unknown day. Returns
 * true if it has marked any, and d->entries must then be listed again. */
bool service_mark_too_early(struct docket *d);

/* Whether `e` is a publication that no service or newer publication has yet replaced. */
bool service_is_open_publication(const struct docket *d, const struct docket_entry *e);
/* Returns the party's open publication that is to become a service with this code, or NULL. */
const struct docket_entry *service_find_publication(const struct docket   *d,
                                                    enum docket_entry_code code, int party_number);
/* Returns the service that a publication is to become. Its day may lie in the future. */
struct docket_entry        service_expected(const struct docket *d, const struct docket_entry *e);

/* Whether `e` was too early and has not been entered again, so that a clerk must correct it. */
bool service_awaits_correction(const struct docket *d, const struct docket_entry *e);
/* Returns a decision's publication whose day is unknown, or that does not let the decision take
 * effect on the recorded day. Returns NULL if there is none. */
const struct docket_entry *service_find_doubt_on_effect(const struct docket *d);
