/* What a judge says once for all judgments of a sitting, so that they need no editing. It is not
 * stored. */
#pragma once
#include "app/form/input_form.h"

struct judgment_signing {
    struct date   on;
    const char   *clerk;
    /* He has tried alone the cases in ordinary procedure that have no panel. */
    bool          sits_alone;
    const json_t *attendees; /* The names of those who appeared for a party. May be NULL. */
    struct form   form;      /* It owns the texts. */
};

/* Reads JudgmentSigning (data/api/pages/court/sitting.json). *out starts as {0}. GZ_MALFORMED: *why
 * names each wrong field. */
enum gz_err judgment_signing_read(const json_t *body, struct date today,
                                  struct judgment_signing *out, struct buf *why);
void        judgment_signing_fini(struct judgment_signing *s);
/* False if `s` is NULL. */
bool        judgment_signing_names_attendee(const struct judgment_signing *s, struct bytes name);
