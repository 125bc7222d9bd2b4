"""Debian's slapd on the loopback address, with invented people. Like Active Directory, it accepts
a name with an empty password as an anonymous bind."""
import re
import subprocess

from support.consortium import free_ports
from support.waiting import is_listening, until

PEOPLE, POLICY = "ou=people,dc=bank", "cn=policy,dc=bank"
SEARCH_USER, SEARCH_PASSWORD = "cn=guzheng,dc=bank", "the search account's secret"
SETTINGS = """\
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload ppolicy
moduleload retcode
allow bind_anon_dn
referral ldap://127.0.0.1:{referred_port}
{tls}
database mdb
suffix dc=bank
directory {folder}
dbnosync
access to attrs=userPassword by anonymous auth
access to * by users read by anonymous auth
overlay ppolicy
ppolicy_use_lockout
{refusal}
"""


def password_of(name):
    return f"目录 (secret) of *{name}*"


def make_self_signed_certificate(folder, name, host="IP:127.0.0.1"):
    """Returns the path of a self-signed certificate. Its key has the suffix .key."""
    path = folder / f"{name}.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}", "-addext",
                    f"subjectAltName={host}", "-out", path, "-keyout", path.with_suffix(".key")],
                   check=True, capture_output=True)
    return path


def ldif_entry(name, uid, password):
    return (f"dn: {name}\nobjectClass: person\nobjectClass: uidObject\nsn: x\ncn: x\nuid: {uid}\n"
            f"userPassword: {password}\n\n")


class LdapServer:
    """A test LDAP server. The name `twin` has two entries, and referrals lead to
    `referred_port`."""

    def __init__(self, folder, names):
        self.folder, self.child, self.port = folder, None, free_ports(3)
        self.tls_url = f"ldaps://127.0.0.1:{self.port}"
        self.start_tls_url = f"ldap://127.0.0.1:{self.port + 1}"
        self.referred_port = self.port + 2
        self.refusal = ""
        folder.mkdir()
        self.roots = make_self_signed_certificate(folder, "server")
        entries = ("dn: dc=bank\nobjectClass: domain\n\n"
                   f"dn: {PEOPLE}\nobjectClass: organizationalUnit\n\n"
                   f"dn: {POLICY}\nobjectClass: device\nobjectClass: pwdPolicy\npwdMaxAge: 86400\n"
                   "pwdAttribute: userPassword\npwdMustChange: TRUE\npwdLockout: TRUE\n\n"
                   + ldif_entry(SEARCH_USER, "-", SEARCH_PASSWORD)
                   + ldif_entry(f"cn=twin,{PEOPLE}", "twin", password_of("twin"))
                   + "".join(ldif_entry(f"uid={n},{PEOPLE}", n, password_of(n)) for n in names))
        subprocess.run(["/usr/sbin/slapadd", "-f", self.write_slapd_config(self.roots)],
                       input=entries.encode(), check=True)

    def __enter__(self):
        self.start(self.roots)
        return self

    def __exit__(self, kind, value, trace):
        self.stop()

    def write_slapd_config(self, certificate, extra_tls_settings=""):
        tls = certificate and (f"TLSCertificateFile {certificate}\n{extra_tls_settings}\n"
                               f"TLSCertificateKeyFile {certificate.with_suffix('.key')}")
        path = self.folder / "slapd.conf"
        path.write_text(SETTINGS.format(tls=tls or "", folder=self.folder, refusal=self.refusal,
                                        referred_port=self.referred_port))
        return path

    def start(self, certificate, extra_tls_settings=""):
        """Starts or restarts the server. Without a certificate it offers no TLS."""
        self.stop()
        urls = f"{self.tls_url} {self.start_tls_url}" if certificate else self.start_tls_url
        with (self.folder / "log").open("ab") as log:
            self.child = subprocess.Popen(
                ["/usr/sbin/slapd", "-d", "stats", "-h", urls, "-f",
                 self.write_slapd_config(certificate, extra_tls_settings)], stderr=log)
        until(lambda: is_listening(self.port + 1) or self.child.poll() is not None)
        assert self.child.poll() is None, self.log()

    def set_policy_state(self, name, **values):
        """Puts a person under the password policy, with these attributes. None removes one."""
        self.stop()
        changes = "".join(f"replace: {key}\n" + (f"{key}: {value}\n" if value else "") + "-\n"
                          for key, value in {"pwdPolicySubentry": POLICY, **values}.items())
        subprocess.run(["slapmodify", "-f", self.folder / "slapd.conf"], check=True,
                       executable="/usr/sbin/slapd",
                       input=f"dn: uid={name},{PEOPLE}\nchangetype: modify\n{changes}".encode())
        self.start(self.roots)

    def refuse_as_active_directory(self, name, reason):
        """Refuses the person's binds with this reason in the diagnostic message. None ends it."""
        self.refusal = "" if reason is None else (
            f'overlay retcode\nretcode-parent "{PEOPLE}"\nretcode-item "uid={name}" 49 op=bind '
            '"text=80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, '
            f'data {reason}, v4563"')
        self.start(self.roots)

    def stop(self):
        if self.child:
            self.child.kill()
            self.child.wait()

    def log(self):
        return (self.folder / "log").read_text(errors="replace")

    def bound_user_names(self):
        """The names of all binds so far, except the search account's."""
        return [name for name in re.findall(r'BIND dn="(.*)" method', self.log())
                if name != SEARCH_USER]
