/* The bank's process drafts suits, where it has settings for them, or pages to enter some. */
#pragma once
#include "api/litigation/suit/seal_page.h"
#include "api/litigation/suits_page.h"
#include "app/litigation/filing/seal_service.h"
#include "app/litigation/settings_shelf.h"
#include "host/config.h"
#include "jobs/litigation_jobs.h"
#include "store/people/account.h"

struct bank_litigation {
    struct case_site       site;
    struct suits_page      page;
    struct sealing         sealing;
    struct seal_page       seals;
    struct job            *job;    /* NULL: suits are not set up */
    struct job            *reader; /* likewise: nobody could confirm what it reads */
    struct job            *index;  /* likewise: only pages search */
    struct reminder_ways   ways;
    struct job            *reminders; /* NULL: there is no way */
    struct settings_shelf *shelf;
    struct flow_shelf     *flows; /* for its tables; NULL: it has defects, as robots are told */
};

/* Without either the site only says so. *why: what is wrong with the settings, or that a font is
 * missing. */
enum gz_err  bank_litigation_open(const struct config *config, const struct bank *bank, void *ctx,
                                  void (*recorded)(void *ctx), struct bank_litigation *out,
                                  struct buf *why);
/* Behind that; only where mail or a chat is configured. */
enum gz_err  bank_litigation_remind(const struct config *config, struct bank_litigation *l,
                                    struct buf *why);
/* Who sues for this sub-branch. */
struct bytes bank_litigation_house(void *l, struct bytes unit);
void         bank_litigation_close(struct bank_litigation *l);

/* How papers get their seal. *s is {0} before, and to be closed also after an error. GZ_MALFORMED:
 * *why has a line for each defect. */
enum gz_err bank_sealing_open(const struct config *config, struct sealing *s, struct buf *why);
void        bank_sealing_close(struct sealing *s); /* for DEFER */
