/* Between those who use the keys of matters in a running bank and whoever replaces them: keys and
 * what wraps them are read apart, so a change in between would leave a new key under a master that
 * is gone. NULL stands for a process that is alone: nothing is done then. */
#pragma once
#include <pthread.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"

struct key_gate {
    pthread_mutex_t lock; /* over all below */
    pthread_cond_t  news;
    size_t          inside, lent;
    bool            is_closed; /* somebody is, or will soon be, alone */
};
void key_gate_init(struct key_gate *g);
void key_gate_fini(struct key_gate *g);

/* From before the transaction or the reading until every opened key is wiped; a thread that is
 * inside may enter again. Waits while somebody is alone. */
struct key_gate *key_gate_enter(struct key_gate *g);
void             key_gate_leave(struct key_gate **g); /* for DEFER */
/* Inside: an original goes out, which is read on after leaving, until it is returned. */
void             key_gate_lend(struct key_gate *g);
void             key_gate_return(struct key_gate *g);
/* Nobody is inside any more, nor comes in until reopen. Who is inside is waited for. GZ_BUSY:
 * for lent_ms there was always an original on its way out. */
enum gz_err      key_gate_be_alone(struct key_gate *g, int64_t lent_ms);
void             key_gate_reopen(struct key_gate **g); /* for DEFER */
