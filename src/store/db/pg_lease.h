/* The lease of an active and a standby process: one row in PostgreSQL, reached over a connection of
 * its own. It lies outside the migrations, because a standby must not migrate. For one thread at a
 * time. The functions return GZ_BUSY while no primary answers. */
#pragma once
#include "store/db/db_server.h"

#define PG_LEASE_EPOCH "SELECT epoch FROM pair.lease"
/* Ends the home of a pair's machine. A takeover spares other sessions, since nothing fences them.
 */
#define PG_LEASE_HOME_MARK "+"

struct lease_member {
    char home[sizeof((struct db_server){0}.home)]; /* "": there is none */
    char version[32];
    char settings[72]; /* a digest in hex */
    bool is_alive;     /* when read: it has reported within the lease time */
};
struct lease_state {
    int64_t             epoch;    /* rises with each takeover */
    int64_t             renewals; /* rises with each takeover and renewal */
    struct lease_member active, standby;
};

struct pg_lease;
/* Checks the address and the password file, and connects later. */
enum gz_err pg_lease_open(const struct db_server *server, const struct lease_member *self,
                          int64_t lease_ms, struct pg_lease **out, struct buf *why);
void        pg_lease_close(struct pg_lease **lease);      /* for DEFER */
const char *pg_lease_cause(const struct pg_lease *lease); /* of the last error */

enum gz_err pg_lease_create(struct pg_lease *lease); /* unless it exists */
/* GZ_MISSING: no pair has used this database. */
enum gz_err pg_lease_read(struct pg_lease *lease, struct lease_state *out);
enum gz_err pg_lease_stand_by(struct pg_lease *lease, struct lease_state *out);
/* Raises the epoch and ends the sessions of the previous holder. GZ_CONFLICT: the lease was renewed
 * or taken after `seen`. */
enum gz_err pg_lease_take(struct pg_lease *lease, const struct lease_state *seen, int64_t *epoch);
/* GZ_CONFLICT: another process has taken over. */
enum gz_err pg_lease_renew(struct pg_lease *lease, int64_t epoch, struct lease_state *out);
/* Gives up the lease, or with epoch 0 the standby's place. A failure only delays the takeover. */
void        pg_lease_leave(struct pg_lease *lease, int64_t epoch);

/* Each machine declares its protections as a JSON object (process/pair_protections.h). The
 * declaration outlasts its process, until another machine takes that machine's place. */
enum gz_err pg_lease_declare(struct pg_lease *lease, const char *protections);
/* Appends a JSON array of the other machines' declarations. */
enum gz_err pg_lease_read_declared(struct pg_lease *lease, struct buf *out);
enum gz_err pg_lease_forget_other(struct pg_lease *lease);
bool        pg_lease_is_connected(const struct pg_lease *lease);

/* Exits without cleaning up, since the shared files now belong to the other process. */
_Noreturn void pg_lease_exit_deposed(void);
