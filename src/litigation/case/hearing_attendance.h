/* Finds who attended a hearing. The docket has one attendance entry (`heard`) per party and hearing
 * day. A later entry for the same party and day corrects the earlier one. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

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
/* Returns the method of serving a document that the text names. The text is an API name, or a
 * court's free-text description of the service. */
enum service_method service_method_from_text(const char *text);
/* A service that has no member for its method may name it in its text. */
enum service_method service_method_of_entry(const struct docket_entry *e);

/* Returns the docket's last hearing that has a date, or NULL if there is none. */
const struct docket_entry *docket_find_last_dated_hearing(const struct docket *d);
/* Returns the latest docket entry that says whether participant number `party_number` attended the
 * hearing on this day, or NULL if there is none. */
const struct docket_entry *hearing_find_attendance_entry(const struct docket *d,
                                                         struct date hearing_on, int party_number);
/* Whether the case's last hearing has begun: its time has come, or a party's attendance at it is
 * recorded. */
bool                       last_hearing_has_begun(const struct docket *d, struct time now);

/* When and how a party received the summons to a hearing. An unknown date has the year 0, and an
 * unknown method is SERVICE_UNSTATED. */
struct summons_service {
    struct date         received_on;
    enum service_method method;
};
/* Returns how the party was summoned to this hearing. The details come from the docket entry on the
 * party's absence, or else from the service of the complaint, which usually includes the summons to
 * the first hearing. */
struct summons_service hearing_find_summons_service(const struct docket       *d,
                                                    const struct docket_entry *hearing,
                                                    int                        party_number);
