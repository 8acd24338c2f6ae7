#!/bin/sh
# Makes the certificates of the tests anew: an authority, members that it vouches for, and others.
set -eu
cd "$(dirname "$0")"
DAYS=36500

authority() { # file, name
  openssl ecparam -name prime256v1 -genkey -noout | openssl pkcs8 -topk8 -nocrypt -out "$1.key.pem"
  openssl req -x509 -new -key "$1.key.pem" -subj "/CN=$2" -days $DAYS -out "$1.pem" \
    -addext "basicConstraints=critical,CA:TRUE"
}

member() { # name, authority, alternative names, what it may be used for
  openssl ecparam -name prime256v1 -genkey -noout | openssl pkcs8 -topk8 -nocrypt -out "$1.key.pem"
  openssl req -new -key "$1.key.pem" -subj "/CN=$1" -out "$1.csr"
  printf 'subjectAltName=%s\nextendedKeyUsage=%s\n' "$3" "${4-serverAuth,clientAuth}" > "$1.ext"
  openssl x509 -req -in "$1.csr" -CA "$2.pem" -CAkey "$2.key.pem" -days $DAYS -out "$1.pem" \
    -extfile "$1.ext"
  rm "$1.csr" "$1.ext"
}

revoke() { # name, authority
  printf '[ca]\ndefault_ca=it\n[it]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=%s\n' \
    $DAYS > config
  : > index
  openssl ca -config config -cert "$2.pem" -keyfile "$2.key.pem" -revoke "$1.pem"
  openssl ca -config config -cert "$2.pem" -keyfile "$2.key.pem" -gencrl -out "$1.crl.pem"
  rm config index*
}

authority ca ca
authority other-ca other-ca
# Says that it is the first one.
authority forged-ca ca
authority server-ca server-ca
member member ca "DNS:localhost,IP:127.0.0.1"
member renewed ca "DNS:localhost,IP:127.0.0.1"
member elsewhere ca "DNS:elsewhere.example"
member stranger other-ca "DNS:localhost,IP:127.0.0.1"
member forger forged-ca "DNS:localhost,IP:127.0.0.1"
member server server-ca "DNS:localhost,IP:127.0.0.1" serverAuth
authority issuer-of-expired issuer-of-expired
(DAYS=-1; member expired issuer-of-expired "DNS:localhost,IP:127.0.0.1")
revoke renewed ca
rm -f ca.key.pem issuer-of-expired.key.pem forged-ca.key.pem other-ca.key.pem server-ca.key.pem ./*.srl
openssl genrsa 2048 | openssl pkcs8 -topk8 -nocrypt -out rsa.key.pem
openssl req -x509 -new -key rsa.key.pem -subj "/CN=rsa" -days $DAYS -out rsa.pem
# Its own CA, with host names as Docker Compose creates them.
openssl req -x509 -new -key member.key.pem -subj "/CN=compose" -days $DAYS -out compose.pem \
  -addext "subjectAltName=DNS:shop_db_1,DNS:*.shop_default"
# As older tools write them.
openssl rsa -traditional -in rsa.key.pem -out rsa.pkcs1.pem
openssl ec -in member.key.pem -out member.sec1.pem
