/* What init-bank and init-court have alike: their options, where they write, and
 * setup.json, in which the first step leaves for the second what was chosen. */
#pragma once
#include "cli/init_address.h"
#include "cli/operation/init_run.h"

/* Where the units of the package expect things (deploy/systemd). */
#define INIT_STATE_FOLDER  "/var/lib/guzheng"
#define INIT_MASTER_FOLDER "/var/lib/guzheng-keys"
#define INIT_SOCKET_FOLDER "/run/guzheng"
#define INIT_DROP_FOLDER   "/srv/guzheng/in"

struct init_form {
    const char        *command, *usage;
    const char        *folder;  /* the default */
    const char *const *options; /* its own, beside --folder, --join and --help; up to a NULL */
};

struct init_options {
    /* By the option's name; one that may be repeated (court, filer) has a list. */
    json_t     *given;
    const char *join; /* NULL: the first step */
    char        folder[INIT_PATH_SIZE];
    bool        is_packaged; /* the default folder, and so the units' other places too */
};
void init_options_fini(struct init_options *o); /* for DEFER */

/* Checks the form of each value. PROCESS_GO_ON or the exit status. */
int init_options_parse(const struct init_form *form, int argc, char **argv,
                       struct init_options *out);
/* Says what is wrong with the arguments. The exit status. */
__attribute__((format(printf, 2, 3))) int init_refuse_usage(const struct init_form *form,
                                                            const char             *format, ...);
/* What --name, --url and --suite say, as the begin of a description. NULL: no memory. */
json_t *init_describe(const struct init_options *o, const char *role);

/* The services must be able to read what is written for them, and the package's folders be there.
 */
enum gz_err init_check_places(struct init_run *r, const struct init_options *o);

/* The end of the first step: NAME.json for the others, and setup.json. */
enum gz_err init_write_setup(struct init_run *r, const struct init_options *o, const char *folder,
                             json_t *described);
/* The begin of the second, refused once there is a configuration. *out is what the options were,
 * with the description as "member". */
enum gz_err init_read_setup(struct init_run *r, const char *folder, json_t **out);

/* For templates, of the address that values has as `name`: NAME_host, NAME_port, NAME_local (the
 * port on loopback behind it; `behind` where it has TLS) and one of NAME_tls, NAME_tunnel,
 * NAME_loopback. Nothing where there is no such address. */
enum gz_err init_add_address(json_t *values, const char *name, unsigned behind);
/* Refuses two of these addresses that would need one port. */
enum gz_err init_check_ports(struct init_run *r, const json_t *values, const char *const *names,
                             size_t n);
