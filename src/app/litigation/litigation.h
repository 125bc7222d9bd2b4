/* What the use cases of suits work with. Everything is the caller's and outlives them; one thread
 * at a time. */
#pragma once
#include <jansson.h>
#include <pthread.h>

#include "app/bank.h"
#include "document/font.h"
#include "robot/suit_terms.h"
#include "store/db/db.h"

struct litigation_pool;
struct sealing;
struct settings_shelf;
struct litigation {
    const struct bank       *bank;
    struct db               *db;
    struct fonts            *fonts;
    struct litigation_pool  *pool;      /* has more of these, for further threads; may be NULL */
    struct settings_shelf   *shelf;     /* has all versions of the next */
    const json_t            *settings;  /* suit_settings.h: those in force when the work began */
    const struct suit_terms *terms;     /* of what stands on papers; NULL: it fills no suit */
    struct sealing          *sealing;   /* filing/seal_service.h; NULL: no seal is asked for */
    bool                     has_court; /* suits are filed on line */
    pthread_mutex_t         *turn;      /* held by a caller who goes one at a time; else NULL */
    void                    *ctx;
    void (*recorded)(void *ctx); /* there are new records to publish */
};

/* Between two looks at what the courts have yet to do. Others have the turn meanwhile. */
void litigation_pause(const struct litigation *l, int ms);
