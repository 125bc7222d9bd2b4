/* The litigation part of the bank process. It is active if the bank has suit settings, or a web UI
 * in which to enter them. */
#pragma once
#include "api/litigation/case_import_routes.h"
#include "api/litigation/suit/document_stamping_page.h"
#include "api/litigation/suit/litigation_settings_page.h"
#include "api/litigation/suit_list_page.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/settings_shelf.h"
#include "host/config.h"
#include "jobs/litigation_jobs.h"
#include "store/people/user_account.h"

struct bank_litigation {
    struct case_site                site;
    struct litigation_pages_context page;
    struct official_seal_config     sealing;
    struct stamping_page_context    seals;
    /* The job that screens loans; NULL if suits are not configured. */
    struct job                     *job;
    /* The OCR job. It is NULL if suits are not configured or there is no web UI, which staff need
     * to confirm its results. */
    struct job                     *reader;
    /* The job that builds the loan search index; NULL without suits or without a web UI. */
    struct job                     *index;
    struct import_site              imports;
    struct job                     *case_imports, *small_drafts, *large_drafts;
    struct reminder_channels        channels;
    struct job                     *reminders; /* NULL if neither mail nor chat is configured. */
    struct settings_shelf          *shelf;
    struct settings_page            settings_page;
    /* The RPA robots' scripts, loaded here only for their table that translates bank values into
     * lawsuit wording. NULL if they are invalid. */
    struct flow_library            *flows;
};

/* Starts the part of the bank process that handles lawsuits. If there are neither suit settings nor
 * a web UI, its commands only report that suits are not configured. After an error, *why names the
 * wrong setting or the missing font. */
enum gz_err  bank_litigation_open(const struct config *config, const struct bank *bank, void *ctx,
                                  void (*recorded)(void *ctx), struct bank_litigation *out,
                                  struct buf *why);
/* Starts the deadline reminders if mail or chat is configured. Call after bank_litigation_open. */
enum gz_err  bank_litigation_remind(const struct config *config, struct bank_litigation *l,
                                    struct buf *why);
/* Returns the name of the branch that sues on behalf of the sub-branch `unit`. */
struct bytes bank_litigation_house(void *l, struct bytes unit);
void         bank_litigation_close(struct bank_litigation *l);

/* Reads the settings for putting the bank's seal on documents. *s must be zeroed, and must be
 * closed even after an error. After GZ_MALFORMED, *why has a line for each error. */
enum gz_err bank_seal_service_open(const struct config *config, struct official_seal_config *s,
                                   struct buf *why);
void        bank_seal_service_close(struct official_seal_config *s); /* Use with DEFER. */
