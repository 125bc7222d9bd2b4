/* The lease that decides which process of an active/standby pair is active. It is one row in
 * PostgreSQL, accessed over a dedicated connection. Its table is created outside the schema
 * migrations, which a standby process must not run. Not thread-safe. The functions return GZ_BUSY
 * while no primary server answers. */
#pragma once
#include "store/db/db_server.h"

#define PG_LEASE_EPOCH "SELECT epoch FROM pair.lease"
/* The suffix that marks the installation ID of a machine in a pair. A takeover terminates
 * only the database sessions of installations with this suffix, because other sessions do not obey
 * the lease. */
#define PG_LEASE_HOME_MARK "+"

struct pair_node {
    /* The ID of the installation that is active or on standby. "" if there is none. */
    char installation_id[sizeof((struct db_server){0}.home)];
    char version[32];
    char settings_digest[72]; /* A digest of the machine's settings, in hex. */
    bool is_alive;            /* The machine's last heartbeat was within the lease time. */
};
struct lease_state {
    int64_t          epoch; /* The lease's generation number, which rises with each takeover. */
    /* How often the lease has been taken or renewed. */
    int64_t          renewals;
    struct pair_node active, standby;
};

/* A takeover: the active role has passed from one process to another. The very first start does not
 * count. */
struct lease_takeover {
    int64_t epoch; /* The lease's generation number after the takeover; 0 if none happened. */
    int64_t at_ms; /* When the takeover happened, by the database's clock. */
    /* The installation IDs of the lease holder that failed ("" if it released the lease) and of its
     * successor. */
    char    failed_holder[sizeof((struct db_server){0}.home)],
        successor[sizeof((struct db_server){0}.home)];
    int64_t unplanned_count; /* The number of unplanned takeovers up to and including this one. */
};

struct pg_lease;
/* Validates the URL and the password file. The connection is opened on first use. */
enum gz_err pg_lease_open(const struct db_server *server, const struct pair_node *self,
                          int64_t lease_ms, struct pg_lease **out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void        pg_lease_close(struct pg_lease **lease);
const char *pg_lease_last_error(const struct pg_lease *lease); /* The last error's message. */

enum gz_err pg_lease_create_tables(struct pg_lease *lease); /* Creates the tables if missing. */
/* Reads which machines are active and on standby. GZ_MISSING: no active/standby pair has used this
 * database. */
enum gz_err pg_lease_read(struct pg_lease *lease, struct lease_state *out);
enum gz_err pg_lease_send_standby_heartbeat(struct pg_lease *lease, struct lease_state *out);
/* Takes the lease: increments the epoch and terminates the previous holder's sessions. GZ_CONFLICT:
 * the lease was renewed or taken after `expected_state` was read. */
enum gz_err pg_lease_acquire(struct pg_lease *lease, const struct lease_state *expected_state,
                             int64_t *epoch);
/* Renews the active process's lease. GZ_CONFLICT: another process has taken over. */
enum gz_err pg_lease_renew(struct pg_lease *lease, int64_t epoch, struct lease_state *out);
/* Gives up the active role, or the standby role if `epoch` is 0. Errors are ignored, because they
 * only delay the other machine's takeover. */
void        pg_lease_release(struct pg_lease *lease, int64_t epoch);

enum gz_err pg_lease_read_last_takeover(struct pg_lease *lease, struct lease_takeover *out);
/* Reads the first unplanned takeover that nobody has acknowledged, among those whose lease
 * generation number (epoch) is above `after`. */
enum gz_err pg_lease_next_unacked_takeover(struct pg_lease *lease, int64_t after,
                                           struct lease_takeover *out);
enum gz_err pg_lease_acknowledge_takeover(struct pg_lease *lease, int64_t epoch);

/* Stores this machine's data protection settings, as a JSON object, for the other machine
 * to read (process/pair_protections.h). They stay stored until another machine replaces this
 * one. */
enum gz_err pg_lease_publish_security_settings(struct pg_lease *lease, const char *settings_json);
/* Appends a JSON array of the security settings that the other machines have stored. */
enum gz_err pg_lease_read_peer_security_settings(struct pg_lease *lease, struct buf *out);
enum gz_err pg_lease_delete_peer_security_settings(struct pg_lease *lease);
bool        pg_lease_is_connected(const struct pg_lease *lease);

/* Exits at once, after the other machine has taken over the lease. Nothing is cleaned up, because
 * the shared files now belong to that machine. */
[[noreturn]] void pg_lease_exit_after_takeover(void);
