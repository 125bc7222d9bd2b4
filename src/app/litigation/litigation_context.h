/* The context that all litigation use cases share. The caller owns everything in it and keeps it
 * alive. Only one thread may use a context at a time. */
#pragma once
#include <jansson.h>
#include <pthread.h>

#include "app/bank.h"
#include "document/font.h"
#include "robot/suit_term_translation.h"
#include "store/db/db.h"

struct litigation_pool;
struct official_seal_config;
struct settings_shelf;
struct litigation_context {
    const struct bank      *bank;
    struct db              *db;
    struct fonts           *fonts;
    struct litigation_pool *pool;           /* supplies contexts for further threads; may be NULL */
    struct settings_shelf  *settings_store; /* holds every version of the settings */
    /* The settings in force when the work began (suit_settings.h). */
    const json_t           *settings;
    /* The table that translates values read from scanned documents into the standard wording of a
     * suit. If NULL, values from scans are not used in suits. */
    const struct suit_term_translations *terms;
    /* The service that puts the bank's seal on documents (filing/electronic_seal_client.h); NULL if
     * it is not set up. */
    struct official_seal_config         *sealing;
    bool             has_court; /* True if suits are filed with a court online. */
    /* True if the bank delivers evidence records to a court that accepts them. */
    bool             delivers_records;
    /* The lock that the caller holds if its work must run one call at a time; otherwise NULL. */
    pthread_mutex_t *serial_lock;
    void            *ctx;
    void (*on_new_records)(void *ctx); /* called when new records wait to be sent to the chain */
};

/* Sleeps for `ms` between polls, such as for cosignatures. The caller's lock, if any
 * (l->serial_lock), is released meanwhile. */
void litigation_sleep_with_lock_released(const struct litigation_context *l, int ms);
